// An upgrade keeps the random values of the live Secrets and ConfigMaps (docs/reference/content-helm.md, "Generated values").
// If it cannot be told which value a key should have, the upgrade stops. For example, a key was "changeme", and the chart now makes it random.
import { keyOf, type KubeObject } from '../../api/object.ts';
import { problem } from '../objects/errors.ts';
import { runsToEnd } from '../objects/helmAnnotations.ts';
import type { TextFile } from '../source/files.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { BLOCK, certificatesOf } from './certificates.ts';
import { decoded, keptValue, partsIn } from './earlierParts.ts';
import { isAllRandom, nameOfKey } from './generated.ts';
import { type Leaf, mapLeaves } from './leaves.ts';
import { idOf, nameOf } from './output.ts';
import { BCRYPT, PEM, randomParts } from './randomText.ts';
import type { RandomValues } from './randomValues.ts';
import { renewalOf } from './renewal.ts';

/** Begins what stands for a hash in a render without salts. */
export const UNSALTED_HASH = 'unsalted';

const HASH = new RegExp(`${BCRYPT.source}|${UNSALTED_HASH}[0-9a-f]{64}`, 'g');
const LINE = new RegExp(`(?:${PEM.source}|[^\\n])+`, 'g');

/** What an upgrade has to know beside its own renders. */
export interface Before {
  running: readonly KubeObject[];
  /** The values that the applied version has from its input alone; see fixedValuesIn. */
  fixed: Readonly<Record<string, string>>;
  /** The Secrets, or keys such as `login/password`, that get new random values. */
  renews: readonly string[];
  /** `apply` checks an input that the Release does not have yet, so a sync request would renew the values of the old input. */
  isOfApply: boolean;
}

/** Why it cannot be told which value a key should have, and how to keep the live one. */
const AMBIGUITIES = {
  // It may be a default that the chart has fixed, or the password of a database that has left the values.
  WasFixed: {
    why: 'its value came from the chart or its values, and is random now',
    toKeep: 'to keep the value, set it in the values again, for example with valuesFrom',
  },
  PartIsLost: {
    why: 'a random part cannot be found in the live value, so the upgrade would replace it',
    toKeep:
      'if one login replaces another, remove the old one in an upgrade of its own. Otherwise set the value in the values, or edit the live value to the form that the chart gives it now',
  },
} as const;
type Ambiguity = keyof typeof AMBIGUITIES;

/**
 * Gives an upgrade those values, also where other objects repeat them.
 * @param unsalted the same render without salts and the time. What is not random in it follows the source
 * @throws RenderError if it cannot be told which value of a Secret to keep
 */
export function withLiveRandomValues(
  random: RandomValues,
  { running, fixed, renews, isOfApply }: Before,
  unsalted: RandomValues | undefined,
): { texts: readonly TextFile[]; notes: string[] } {
  const notes: string[] = [];
  const plain = leavesOf(unsalted);
  const isCertificate = certificatesOf(random.rendered.map(({ object }) => object));
  const renew = renewalOf(random, renews);
  const ambiguities = new Map<string, Ambiguity>();
  const { texts } = random.keep(running, {
    twinOf: ({ path, own, twin: given }, object) => {
      if (typeof own !== 'string' || typeof given !== 'string') return given;
      const twin = renew(given);
      // A Job cannot be updated, which is why it has a random name.
      if (own === twin || (path === '.metadata.name' && runsToEnd(keyOf(object)))) return own;
      const { own: first, twin: second } = plain.get(idOf(object, random.namespace) + path) ?? {};
      let made = withOwn({ own, twin }, BLOCK, isCertificate);
      for (const pattern of typeof first === 'string' ? [HASH, LINE] : []) {
        const [some = [], others = []] = [first, second].map((text) => String(text).match(pattern) ?? []);
        const isAligned = some.length === own.match(pattern)?.length;
        made = withOwn({ own, twin: made }, pattern, (_, at) => isAligned && some[at] === others[at]);
      }
      return first !== undefined && first === second ? own : made;
    },
    whole: ({ path, own, twin, others: [live] }, object) => {
      if (typeof own !== 'string' || typeof twin !== 'string' || typeof live !== 'string' || own === twin)
        return undefined;
      if (isSecretObject(object) && fixed[keyAt(object, path)] === live && !onlyGainsParts(own, twin, live)) {
        ambiguities.set(keyAt(object, path), 'WasFixed');
        return own;
      }
      const isWhole = isAllRandom(own, twin) || (decoded(own) !== undefined && decoded(twin) !== undefined);
      return isWhole ? keptValue(own, twin, live) : undefined;
    },
    isChecksum: () => false,
    lost: ({ path }, object, isAbsent) => {
      if (!isAbsent && isSecretObject(object)) ambiguities.set(keyAt(object, path), 'PartIsLost');
      else
        notes.push(
          `${nameOf(object)}: a random part of ${path.slice(1)} cannot be found in the live value, and is new`,
        );
    },
  });
  refuseAmbiguities(ambiguities, isOfApply);
  return { texts, notes };
}

/** The command names all keys, since a request that fails renews none of them. */
function refuseAmbiguities(ambiguities: ReadonlyMap<string, Ambiguity>, isOfApply: boolean): void {
  const [first] = ambiguities.values();
  if (first === undefined) return;
  const words = [...ambiguities.keys()].map((key) => `secret/${key}`);
  const command = isOfApply ? 'repeat this command with' : 'run kubectl convoy release sync NAME';
  const { why, toKeep } = AMBIGUITIES[first];
  throw problem(words.join(', '), why, `${toKeep}. To replace it, ${command} ${words.join(' ')} --rerender`);
}

/** Whether no random part of a text takes the place of anything in the live value. */
function onlyGainsParts(own: string, twin: string, live: string): boolean {
  const text = randomParts(own, twin);
  return text !== undefined && !isAllRandom(own, twin) && partsIn(live, text).every((part) => part === null);
}

function keyAt(secret: KubeObject, path: string): string {
  return nameOfKey(secret, path.slice('.data.'.length));
}

/** The twin, with those matches of the own text that are not to count as random. */
function withOwn(
  { own, twin }: Record<'own' | 'twin', string>,
  pattern: RegExp,
  isNew: (match: string, index: number) => boolean,
): string {
  const matches = own.match(pattern) ?? [];
  let index = -1;
  return twin.replace(pattern, (other) => {
    const match = matches[++index];
    return match !== undefined && isNew(match, index) ? match : other;
  });
}

/** By the id of their object and their path. */
function leavesOf(random: RandomValues | undefined): Map<string, Leaf> {
  const leaves = new Map<string, Leaf>();
  for (const { object, twin } of random?.rendered ?? [])
    mapLeaves({ path: '', own: object, twin, others: [] }, (leaf) =>
      leaves.set(idOf(object, random?.namespace ?? '') + leaf.path, leaf),
    );
  return leaves;
}
