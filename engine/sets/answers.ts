// Accepts or refuses a command on the Fleet of a set (docs/reference/fleet.md, "The Fleet of a set").
// The Fleet records the answer in the FleetAction, and the set then carries an accepted command out (applyCommand.ts).
//
// Example: web-prod is stopped, and has had a commit since. `fleet resume --application web` takes no Release, so it is refused. The
// refusal lists what the latest revision would change, and offers the same command with `--version`.
import type { FleetAction } from '../../api/fleet/action.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { firstLines, shellWord } from '../../api/text.ts';
import { needsAgain } from '../fleet/actions.ts';
import { closedWindow } from '../fleet/rolloutVerbs.ts';
import { isOutage } from '../fleet/state/outage.ts';
import { type Answer, currentRollout, isActive, type FleetInput } from '../fleet/state/input.ts';
import { setWhyCommand } from '../summary/advice.ts';
import { applicationsIn } from './applications.ts';
import { type Command, type Effect, interpretCommand, isTakenWhole, type Taken } from './interpretCommand.ts';
import { type Commanded, movesOf, movesToRevision } from './moves.ts';
import { type Change, isHeld, isOpen, isSetPaused } from './state.ts';
import { commandFor } from './waysOut.ts';

/** How long a command waits for the set to read its sources. */
const SOURCES_MS = 30_000;
const MAX_LINES = 50;
const WITH_APPLICATION = '--application works with abort, resume, expedite and set-version --expedite';

/** One command, with what the set and its Fleet know. */
interface Request {
  set: Commanded;
  input: FleetInput;
  action: FleetAction;
}

/** `ForFleet`: the command is about the whole rollout, which the Fleet changes itself. */
type SetAnswer = Answer | 'ForFleet';

export function answerTo(request: Request): SetAnswer {
  const { set, input, action } = request;
  const { verb, application } = action.spec;
  const effect = interpretCommand(action.spec, { ...set, now: input.now });
  switch (effect.is) {
    case 'EndPause':
      return untilSourceIsKnown(request) ?? answerEndPause(request, effect.taken);
    case 'Retry':
      return untilSourceIsKnown(request) ?? answerRetry(request, effect.taken);
    case 'Expedite':
      return untilSourceIsKnown(request) ?? answerExpedite(request, effect);
    case 'GoBack':
      return effect.application === undefined
        ? answerGoBackForAll(request, effect.version)
        : answerGoBackFor(request, effect.application, effect.version);
    case 'Pause':
      return application === undefined ? answerPause(request) : { refused: WITH_APPLICATION };
    case 'Abort':
      return application === undefined ? 'ForFleet' : answerAbortFor(request, application, effect.changes);
    case 'Reopen':
    case 'None':
      if (verb === 'Approve' && set.refusal !== undefined) return { refused: set.refusal };
      return application === undefined ? 'ForFleet' : { refused: WITH_APPLICATION };
  }
}

/** A resume or an expedite acts on the latest revision. Returns an answer unless that is the one that the user means, and is accepted. */
function untilSourceIsKnown(request: Request): Answer | undefined {
  const { set, action } = request;
  if (awaitsSources(request)) return 'later';
  const { version: named, shown, skipCanary, application } = action.spec;
  const meant = named ?? shown ?? set.generated;
  if (meant !== set.generated && !isStillLatestFor(set, application, meant)) {
    const wouldSkipUnseen = named === undefined && skipCanary === true;
    return offerLatest(
      request,
      wouldSkipUnseen ? 'this revision would skip staging' : `the latest revision is not ${meant ?? ''}`,
    );
  }
  if (set.refusal !== undefined) return { refused: set.refusal };
  return application === undefined ? undefined : ifUnknown(set, application);
}

/** Whether the commits since the revision have only changed other applications. */
function isStillLatestFor(
  { state }: Commanded,
  application: string | undefined,
  version: string | undefined,
): boolean {
  const holds = state.changes.filter(isHeld).filter(({ name }) => name === application);
  return holds.length > 0 && holds.every(({ phase }) => phase.sameIn.includes(version ?? ''));
}

/** A resume or an expedite often follows a push. A stop that is asked for meanwhile does not wait behind it. */
function awaitsSources({ set: { read }, input: { actions, now }, action: { metadata } }: Request): boolean {
  if (read === undefined || read.for === metadata.uid) return false;
  const isStopAsked = actions.some(
    ({ spec, status }) => status?.result === undefined && (spec.verb === 'Pause' || spec.verb === 'Abort'),
  );
  return !isStopAsked && now.getTime() - Date.parse(metadata.creationTimestamp ?? '') < SOURCES_MS;
}

/** Between two rollouts, the Fleet has nothing to pause, so the set keeps the pause. */
function answerPause({ set, input }: Request): SetAnswer {
  const rollout = currentRollout(input);
  if (rollout !== undefined && isActive(rollout)) return 'ForFleet';
  return isSetPaused(set.state)
    ? { refused: 'the set is already paused' }
    : { done: 'no change begins until you run fleet resume' };
}

function answerAbortFor({ set, input }: Request, application: string, changes: ReadonlySet<Change>): Answer {
  const { hold } = input.fleet.status ?? {};
  const rollout = currentRollout(input);
  if (hold !== undefined && (rollout === undefined || isActive(rollout)))
    return { refused: `all applications are on their way to ${hold.version}: abort without --application` };
  if (changes.size > 0) return { done: `${application} is stopped, and the other applications go on` };
  return ifUnknown(set, application) ?? { refused: `no change of ${application} is on its way` };
}

function answerEndPause({ set, input, action }: Request, taken: Taken): SetAnswer {
  const isRolloutPaused = currentRollout(input)?.status?.state === 'Paused';
  if (isRolloutPaused && !set.isOver) return 'ForFleet';
  if (taken.size > 0) return triedAgain(action, taken);
  if (isRolloutPaused) return { done: 'the source has replaced the paused change' };
  if (isSetPaused(set.state)) return { done: 'the pause has ended' };
  const held = heldApplications(set);
  const advice =
    held.length === 0 ? '' : `; to roll out what is held, name one of ${listOf(held)} with --application`;
  return { refused: `nothing is paused${advice}` };
}

function answerRetry(request: Request, taken: Taken): Answer {
  const { application = '' } = request.action.spec;
  if (taken.size > 0) return triedAgain(request.action, taken);
  const held = heldApplications(request.set);
  return held.includes(application)
    ? offerLatest(request, 'production resumes only at a revision that you name')
    : { refused: `${application} has neither failed nor been stopped; these have: ${listOf(held)}` };
}

function triedAgain({ spec }: FleetAction, taken: Taken): Answer {
  return spec.acceptLevels === true
    ? { refused: '--accept-levels works only for a paused rollout, without --application' }
    : { done: `${listOf(taken.keys().map(({ name }) => name))} is tried again, from its first wave on` };
}

function answerExpedite(
  request: Request,
  { taken, returning, takesRollout }: Extract<Effect, { is: 'Expedite' }>,
): SetAnswer {
  const { set, input, action } = request;
  const { application, version, skipCanary } = action.spec;
  const isRolloutOfUser = input.fleet.status?.hold !== undefined;
  const canHurry = canBeHurried(currentRollout(input));
  if (isRolloutOfUser && canHurry && application === undefined) return 'ForFleet';

  const changes = [...taken.keys()];
  const applications = new Set([...changes.map(({ name }) => name), ...returning.values()]);
  const isWholeRollout = takesRollout && !isRolloutOfUser && !set.isReplaced;
  if (applications.size === 0 || (isWholeRollout && !canHurry)) return nothingToExpedite(request);

  const isOneCommit = returning.size === 0 && new Set(changes.map(({ since }) => since)).size === 1;
  if (applications.size > 1 && !isOneCommit)
    return {
      refused: `several applications are on their way: name one of ${listOf(applications)} with --application`,
    };

  if (set.awaitsPruneApproval && returning.size === 0 && changes.every(({ kind }) => kind === 'Deletion'))
    return {
      refused: `${listOf(applications)} waits for an approval, which ${setWhyCommand(set.fleet)} prints`,
    };

  const waiting = changes.find(({ waitsFor }) => waitsFor !== undefined);
  if (waiting !== undefined) {
    const why = `${waiting.name} waits: ${waiting.waitsFor ?? ''}`;
    // The commit may repair only the Release that is still starting, so the user has to see what production would get.
    if (waiting.replaces !== undefined && version === undefined) return offerLatest(request, why);
    if (waiting.replaces === undefined && skipCanary !== true) return { refused: why };
  }
  if (isWholeRollout) return 'ForFleet';
  return (
    closedWindow(input, action) ?? { done: `${listOf(applications)} is expedited, before all other changes` }
  );
}

/** A pause that needs a decision is not ended by an expedite, unless the rollout has nothing to prove. */
function canBeHurried(rollout: FleetRollout | undefined): boolean {
  const { state, pause } = rollout?.status ?? {};
  return (
    state === 'Running' || (state === 'Paused' && (isOutage(pause) || rollout?.spec.completedBefore === true))
  );
}

function nothingToExpedite(request: Request): Answer {
  const { application, skipCanary } = request.action.spec;
  const held = heldApplications(request.set);
  if (skipCanary === true && held.includes(application ?? ''))
    return offerLatest(request, 'what is held rolls out only at a revision that you name');
  const advice = held.length === 0 ? '' : `; only fleet resume rolls out what is held: ${listOf(held)}`;
  return { refused: `no change of ${application ?? 'the set'} is on its way${advice}` };
}

function answerGoBackForAll(request: Request, version: string): SetAnswer {
  const { set, input, action } = request;
  const rollout = currentRollout(input);
  if (!set.revisions.has(version))
    return {
      refused: `${version} is no stored revision of the set: use one of ${listOf(set.revisions.keys())}`,
    };
  const isAnotherVersion = rollout === undefined || version !== input.fleet.status?.version;
  if (isAnotherVersion) return ifWithoutEffect(set, version, undefined) ?? 'ForFleet';
  if (needsAgain(input, rollout)) return 'ForFleet';
  if (isActive(rollout))
    return action.spec.expedite === true ? 'ForFleet' : { refused: `${version} is being rolled out already` };
  return (
    ifWithoutEffect(set, version, undefined) ??
    closedWindow(input, action) ?? { done: `its set goes back to ${version}` }
  );
}

function answerGoBackFor({ set, input, action }: Request, application: string, version: string): Answer {
  const { completedVersions = [], hold } = input.fleet.status ?? {};
  const rollout = currentRollout(input);
  if (action.spec.expedite !== true) return { refused: WITH_APPLICATION };
  if (!completedVersions.includes(version) || !set.revisions.has(version)) {
    const refused = `one application can only go back to a completed revision: ${listOf(completedVersions)}`;
    return ifUnknown(set, application) ?? { refused };
  }
  if (hold !== undefined && (rollout === undefined || isActive(rollout)))
    return {
      refused: `all applications are on their way to ${hold.version}: wait for that rollout, or abort it`,
    };
  return (
    ifUnknown(set, application) ??
    ifWithoutEffect(set, version, application) ??
    closedWindow(input, action) ?? { done: `${application} goes back to ${version}` }
  );
}

/** Refuses to go back to a revision if that would change nothing. */
function ifWithoutEffect(
  set: Commanded,
  version: string,
  application: string | undefined,
): Answer | undefined {
  const { completedVersions = [], hold } = set.fleet.status ?? {};
  const stopsChange = set.state.changes.some(
    (change) => (application ?? change.name) === change.name && change.kind !== 'Install' && isOpen(change),
  );
  const replacesRolloutOfUser = application === undefined && hold !== undefined && hold.version !== version;
  const getsRollout = !completedVersions.includes(version);
  if (stopsChange || replacesRolloutOfUser || getsRollout) return undefined;
  if (movesToRevision(set, version, application).length > 0) return undefined;
  const { name, namespace = '' } = set.fleet.metadata;
  return {
    refused: `${application ?? 'each Release'} has the content of ${version} already; for the way back, run: kubectl convoy set why ${name} -n ${namespace}`,
  };
}

function ifUnknown({ state: { good, changes } }: Commanded, application: string): Answer | undefined {
  const known = [...good.values().map(applicationsIn(good)), ...changes.map(({ name }) => name)];
  return known.includes(application)
    ? undefined
    : { refused: `the set has no application ${application}, but: ${listOf(known)}` };
}

/** Refuses a command, and says what it would do if it named the latest revision. */
function offerLatest({ set, input, action }: Request, why: string): Answer {
  const { verb, application, skipCanary } = action.spec;
  const { generated: version = '', fleet } = set;
  const moves = moveLines(set, { ...action.spec, version }, input.now);
  const words = `--version ${shellWord(version)} ${skipCanary === true ? '--skip-canary ' : ''}`;
  const lines = [
    `${why}. With ${version}, ${moves.length === 0 ? 'no Release would get other content.' : 'these Releases would change:'}`,
    ...firstLines(
      moves.map((line) => `- ${line}`),
      MAX_LINES,
    ),
    `If you want that, run: ${commandFor(fleet.metadata, verb.toLowerCase(), application, words)}`,
  ];
  return { refused: lines.join('\n'), offered: version };
}

/** The lines that follow the result of an accepted command: the Releases that change, and what a resume leaves held. */
export function changesText(set: Commanded, action: FleetAction, now: Date): string {
  const { spec, metadata } = action;
  const effect = interpretCommand(spec, { ...set, now });
  if (!('taken' in effect) && effect.is !== 'GoBack') return '';

  const hasReadSources = set.read === undefined || (set.read.for === metadata.uid && set.read.hasAnswer);
  const warning =
    hasReadSources || effect.is === 'GoBack'
      ? ''
      : '; the set has not read its source, and uses its last fetch';
  const isStillHeld = (change: Change): boolean =>
    (effect.is === 'EndPause' || effect.is === 'Retry') &&
    isHeld(change) &&
    (spec.application ?? change.name) === change.name &&
    !isTakenWhole(effect.taken, change);
  const moves = moveLines(set, spec, now);
  return [
    moves.length === 0 ? `${warning}; no Release gets other content` : `${warning}. These Releases change:`,
    ...firstLines(moves, MAX_LINES).map((line) => `  ${line}`),
    ...firstLines(
      set.state.changes.filter(isStillHeld),
      MAX_LINES,
      ({ name }) => `Still held: ${commandFor(set.fleet.metadata, 'resume', name)}`,
    ),
  ].join('\n');
}

function moveLines(set: Commanded, command: Command, now: Date): string[] {
  return movesOf(set, command, now)
    .map(({ release, text }) => `${release}: ${text}`)
    .sort();
}

function heldApplications({ state }: Commanded): string[] {
  return state.changes.filter(isHeld).map(({ name }) => name);
}

function listOf(names: Iterable<string>): string {
  return firstLines([...new Set(names)], 10).join(', ') || 'none';
}
