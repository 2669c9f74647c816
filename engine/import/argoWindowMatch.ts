// Whether a sync window of Argo CD applies to an Application.
//
// Example: a window has `applications: [shop-*]` and `namespaces: [prod]`. It applies to `shop-eu` in `test`, since one list is enough.
// With `andOperator: true`, each list has to match, so it does not. For a set that computes the namespace, that is unknown.
import type { KubeObject } from '../../api/object.ts';
import { globMatches, matchesWithClasses, MAX_PATTERNS, withoutBraces } from '../objects/patterns.ts';
import { textAt } from '../objects/pointer.ts';
import { settingsIn } from './argoLogins.ts';
import type { Fields } from './fields.ts';
import { TOKEN } from './sets/placeholders.ts';

export type Match = { is: 'Yes' } | { is: 'No' } | { is: 'Unknown'; why: string };

export const YES: Match = { is: 'Yes' };
export const NO: Match = { is: 'No' };

const HOME = { name: 'in-cluster', server: 'https://kubernetes.default.svc' };
/** Stands for a placeholder of a set. No pattern has this character, so only a star can match it. */
const ANY_TEXT = '\0';

/** @param input has the Secrets of the clusters, if the user has exported them */
export function windowMatch(window: Fields, application: KubeObject, input: readonly KubeObject[]): Match {
  const namespace = textAt(application, '/spec/destination/namespace') ?? '';
  const lists = [
    window.texts('applications').map((pattern) => textMatch(pattern, application.metadata.name)),
    window.texts('namespaces').map((pattern) => textMatch(pattern, namespace)),
    window.texts('clusters').map((pattern) => clusterMatch(pattern, application, input)),
  ];
  const matches = lists.filter((list) => list.length > 0).map(anyOf);
  return window.flag('andOperator') === true && matches.length > 0 ? allOf(matches) : anyOf(matches);
}

export function anyOf(matches: readonly Match[]): Match {
  return matches.find(({ is }) => is === 'Yes') ?? matches.find(({ is }) => is === 'Unknown') ?? NO;
}

export function allOf(matches: readonly Match[]): Match {
  return matches.find(({ is }) => is === 'No') ?? matches.find(({ is }) => is === 'Unknown') ?? YES;
}

/** A cluster has a name and an address, and the Application gives only one of them. */
function clusterMatch(pattern: string, application: KubeObject, input: readonly KubeObject[]): Match {
  const [name = '', server = ''] = ['name', 'server'].map((key) =>
    textAt(application, `/spec/destination/${key}`),
  );
  const given = anyOf([name, server].filter((text) => text !== '').map((text) => textMatch(pattern, text)));
  if (given.is !== 'No') return given;
  const secrets = input.map((one) => settingsIn(one, 'cluster'));
  const known = [...secrets.map((one) => ({ name: one.get('name'), server: one.get('server') })), HOME].find(
    (one) => (name === '' ? one.server === server : one.name === name),
  );
  const other = name === '' ? known?.name : known?.server;
  const isAboutOther = pattern.includes('://') === (name !== '');
  const mayMatchOther = other === undefined ? isAboutOther : textMatch(pattern, other).is !== 'No';
  if (!mayMatchOther) return NO;
  const [its, windows] = name === '' ? ['address', 'name'] : ['name', 'address'];
  const why = `the Application has the ${its} of its cluster and the window has the ${windows}, which only older versions of Argo CD compare`;
  return { is: 'Unknown', why };
}

function textMatch(pattern: string, text: string): Match {
  const choices = withoutBraces(pattern);
  if (pattern.includes('\\') || choices.length > MAX_PATTERNS || choices.some((one) => /[{}]/.test(one)))
    return { is: 'Unknown', why: `the pattern ${pattern} is too complex` };
  const marked = text.replaceAll(TOKEN, ANY_TEXT);
  if (marked !== text) return anyOf(choices.map((choice) => templateMatch(choice, marked)));
  return choices.some((choice) => matchesWithClasses(choice, text)) ? YES : NO;
}

/** It is known only if all Applications of the set match, or none can. */
function templateMatch(pattern: string, marked: string): Match {
  if (!/[?[]/.test(pattern) && globMatches(pattern, marked)) return YES;
  const [fixed, wanted] = [marked.split(ANY_TEXT), pattern.split(/\[[^\]]*\]|[*?]/)];
  const [start = '', wantedStart = ''] = [fixed[0], wanted[0]];
  const [end = '', wantedEnd = ''] = [fixed.at(-1), wanted.at(-1)];
  const mayStart = start.startsWith(wantedStart) || wantedStart.startsWith(start);
  const mayEnd = end.endsWith(wantedEnd) || wantedEnd.endsWith(end);
  return mayStart && mayEnd
    ? { is: 'Unknown', why: `${pattern} may match only some Applications of the set` }
    : NO;
}
