// The situations that rough weeks have to reach. A judge that never meets one of them proves nothing about it.
export const SITUATIONS = [
  'production starts a version',
  'a version passes by its answers',
  'a version passes after an outage',
  'a version passes after a restart',
  'a version passes by acceptance',
  'a harmful version gets a bad answer',
  'signals stay undecided',
  'a commit waits for signals in a last stage',
  'a bad answer ends the wait',
  'undecided signals end the wait',
  'a bypass ends the wait',
  'a revert ends the wait',
  'a forced sync ends the wait',
  'a version waits for a freeze',
  'a version waits for a schedule after the spring change',
  'a version waits for a schedule after the autumn change',
  'a bypass passes a closed window',
  'a pin passes a closed window',
  'a return passes a closed window',
  'a window closes during a hook',
  'a window opens for a waiting version',
  'a window opens for several passed revisions',
] as const;

export type Reached = (situation: (typeof SITUATIONS)[number]) => void;
