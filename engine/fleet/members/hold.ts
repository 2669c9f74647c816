/** Why members are not updated although the gate would allow it. This time counts toward no deadline (docs/reference/fleet-pacing.md, "When and where a Fleet updates"). */
export interface Hold {
  for: 'Requirement' | 'Approval' | 'Window' | 'Pods';
  message: string;
  /** When it ends by itself. */
  until?: string;
  /** It never will. */
  isFinal?: boolean;
}
