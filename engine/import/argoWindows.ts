// Turns the sync windows that apply to an Application into one ReleasePolicy (docs/guides/from-argo-cd.md, "Sync windows").
//
// Example: a project allows mornings for all Applications, and evenings for `shop`. Argo CD syncs `shop` in either window, but a Release
// with two policies would need both to be open. So `shop` gets a policy with both windows, and the others share one with the mornings.
import { hash } from 'node:crypto';
import { parseDuration } from '../../api/duration.ts';
import type { FleetWindow } from '../../api/fleet/window.ts';
import { API_VERSION } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { selectorProblems, selects } from '../mutations/target.ts';
import { unlessInvalid } from '../objects/errors.ts';
import { textAt } from '../objects/pointer.ts';
import { windowProblem } from '../time/windows.ts';
import { parseValues } from '../yaml/yaml.ts';
import { projectsOf } from './argoProject.ts';
import { allOf, anyOf, type Match, NO, windowMatch, YES } from './argoWindowMatch.ts';
import { Fields, type Finding } from './fields.ts';
import type { Foreign, Imported } from './imported.ts';

/** On a Release. Its value is the name of the policy that selects it. */
export const WINDOWS_LABEL = 'sync-windows';

const MAX_WINDOWS = 20;
const BY_HAND = 'write a ReleasePolicy for it (docs/reference/policies.md)';
const KINDS: ReadonlyMap<string | undefined, 'Allow' | 'Deny'> = new Map([
  ['allow', 'Allow'],
  ['deny', 'Deny'],
]);
/** Convoy accepts more than Argo CD, such as `L` and `@daily`. In Argo CD, such a schedule blocks every sync. */
const CRON_VALUE = /^(?:[*?]|(?:\d+|[a-z]{3})(?:-(?:\d+|[a-z]{3}))?)(?:\/\d+)?$/i;

/** @param namespace that of the Release, or of its set */
export function windowsOf(
  application: KubeObject,
  all: readonly Foreign[],
  namespace: string,
): Pick<Imported, 'policy' | 'findings'> {
  const input = all.map(({ object }) => object);
  const findings: Finding[] = [];
  const applying: { project: KubeObject; window: FleetWindow }[] = [];
  for (const [project, isOfProject] of projectMatches(application, input)) {
    const spec = Fields.of(project['spec'], `AppProject ${project.metadata.name}: spec`, findings);
    if (spec.has('syncWindows') && !Array.isArray(spec.peek('syncWindows')))
      spec.report('edit', 'syncWindows', 'it must be a list');
    for (const [index, fields] of spec.list('syncWindows').entries()) {
      const match = allOf([isOfProject, windowMatch(fields, application, input)]);
      if (match.is === 'Unknown')
        fields.report('edit', '', `${match.why}: if the window applies, ${BY_HAND}`);
      if (match.is !== 'Yes') continue;
      const window = translated(fields, `${project.metadata.name.slice(0, 50)}-${index}`);
      if (typeof window === 'string') fields.report('edit', '', `its ${window}, and then ${BY_HAND}`);
      else applying.push({ project, window });
    }
  }
  const from = all.find(({ object }) => object === applying[0]?.project);
  if (from === undefined) return { findings };
  const windows = applying.map(({ window }) => window);
  const object = policyWith(windows, from.object.metadata.name, namespace);
  const field = `AppProject ${from.object.metadata.name}: spec.syncWindows`;
  if (windows.length > MAX_WINDOWS)
    findings.push({
      field,
      fate: 'edit',
      why: `a policy has at most ${MAX_WINDOWS} windows: move Deny windows of ${object.metadata.name} into a second one`,
    });
  const why = `the ReleasePolicy ${object.metadata.name} holds new versions, but drift is corrected also while it is closed`;
  return { policy: { from, object }, findings: [...findings, { field, fate: 'note', why }] };
}

/** Puts each policy once before the Releases, so that `kubectl apply` creates it first. */
export function withPolicies(all: readonly Imported[]): Imported[] {
  const policies = new Map(all.flatMap(({ policy }) => (policy ? [[storeKey(policy.object), policy]] : [])));
  const entries = [...policies.values()].map(({ from, object }): Imported => ({
    from,
    release: undefined,
    made: object,
    findings: [],
    steps: {},
  }));
  return [...entries, ...all];
}

/** The name has a digest of the windows, so a later import never changes the windows of Releases that it does not see. */
function policyWith(windows: FleetWindow[], project: string, namespace: string): ReleasePolicy {
  const start = project.slice(0, 50).replace(/[.-]+$/, '');
  const name = `${start}-${hash('sha256', JSON.stringify(windows)).slice(0, 8)}`;
  return {
    apiVersion: API_VERSION,
    kind: 'ReleasePolicy',
    metadata: { name, namespace },
    spec: { selector: { matchLabels: { [WINDOWS_LABEL]: name } }, windows },
  };
}

/** The project of the Application, and the global projects whose windows it inherits. */
function projectMatches(application: KubeObject, input: readonly KubeObject[]): [KubeObject, Match][] {
  const { own, global } = projectsOf(application, input);
  const [only] = own;
  const isKnown =
    own.length === 1 && only?.metadata.name === (textAt(application, '/spec/project') ?? 'default');
  const isOwn: Match = isKnown ? YES : { is: 'Unknown', why: 'the project of the Application is ambiguous' };
  const inherited = global.filter(
    (one) => !own.includes(one) && (!isKnown || one.metadata.namespace === only.metadata.namespace),
  );
  return [
    ...own.map((one): [KubeObject, Match] => [one, isOwn]),
    ...inherited.map((one): [KubeObject, Match] => [one, heirMatch(one, isKnown ? only : undefined, input)]),
  ];
}

/** `globalProjects` in the ConfigMap of Argo CD selects the heirs of a global project by their labels. */
function heirMatch(global: KubeObject, heir: KubeObject | undefined, input: readonly KubeObject[]): Match {
  const unknown: Match = { is: 'Unknown', why: 'the input does not say which projects inherit from it' };
  const texts = input.flatMap((one) => textAt(one, '/data/globalProjects') ?? []);
  const entries = texts.map((text) => unlessInvalid(() => parseValues(text))?.[0]);
  if (!entries.every(Array.isArray)) return unknown;
  const selectors = entries
    .flat()
    .map((entry) => Fields.of(entry, '', []))
    .filter((entry) => entry.text('projectName') === global.metadata.name)
    .map((entry) => entry.at('labelSelector'));
  return anyOf(
    selectors.map((fields) => {
      const matchLabels = fields.textMap('matchLabels') ?? {};
      const matchExpressions = fields.list('matchExpressions').map((one) => ({
        key: one.text('key') ?? '',
        operator: one.text('operator') ?? '',
        values: one.texts('values'),
      }));
      if (Object.keys(matchLabels).length + matchExpressions.length === 0) return YES;
      if (heir === undefined || selectorProblems({ matchExpressions }).length > 0) return unknown;
      return selects({ matchLabels, matchExpressions }, heir.metadata.labels ?? {}) ? YES : NO;
    }),
  );
}

/** @returns the window, or what is wrong with it */
function translated(fields: Fields, name: string): FleetWindow | string {
  const [kind, timeZone] = [KINDS.get(fields.text('kind')), fields.text('timeZone')];
  const [schedule, duration = ''] = [scheduleOf(fields.text('schedule') ?? ''), fields.text('duration')];
  if (fields.flag('manualSync') === true)
    fields.report(
      'differs',
      'manualSync',
      'a manual sync waits for the window too: add --bypass and --reason to `kubectl convoy release sync`, which needs the verb bypass',
    );
  fields.note('same', ['description', 'syncOverrun'], 'a version that has begun always finishes');
  fields.reportRest();
  if (kind === undefined) return 'kind is invalid: choose allow or deny';
  if (schedule === undefined) return 'schedule is invalid: use five fields of cron';
  if ((parseDuration(duration) ?? 0) < 1000) return 'duration is invalid: use one such as 1h30m';
  const window = { name, kind, schedule, duration, ...(timeZone !== undefined && { timeZone }) };
  const problem = windowProblem(window);
  return problem === undefined ? window : problem.replace(':', ' is invalid:');
}

/** Argo CD reads `?`, and a star with the step 1, as a star. That matters, since a day counts if either of two limited day fields has it. */
function scheduleOf(text: string): string | undefined {
  const fields = text.trim().split(/\s+/);
  const isValid =
    fields.length === 5 && fields.every((one) => one.split(',').every((it) => CRON_VALUE.test(it)));
  // The days of the week end at 6.
  if (!isValid || /(?<!\/)7/.test(fields[4] ?? '')) return undefined;
  const plain = fields.map((field) => field.replaceAll('?', '*'));
  return plain.map((field) => (/(?:^|,)\*(?:\/1)?(?:,|$)/.test(field) ? '*' : field)).join(' ');
}
