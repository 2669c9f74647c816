// An upgrade keeps the random values of the live Secrets and ConfigMaps (docs/reference/content-helm.md, "Generated values").
import { keyOf, type KubeObject } from '../../api/object.ts';
import { problem } from '../objects/errors.ts';
import { runsToEnd } from '../objects/helmAnnotations.ts';
import type { TextFile } from '../source/files.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { BLOCK, certificatesOf } from './certificates.ts';
import { decoded, keptValue } from './earlierParts.ts';
import { isAllRandom } from './generated.ts';
import { type Leaf, mapLeaves } from './leaves.ts';
import { idOf, nameOf } from './output.ts';
import { BCRYPT, PEM } from './randomText.ts';
import type { RandomValues } from './randomValues.ts';

/** Begins what stands for a hash in a render without salts. */
export const UNSALTED_HASH = 'unsalted';

const HASH = new RegExp(`${BCRYPT.source}|${UNSALTED_HASH}[0-9a-f]{64}`, 'g');
const LINE = new RegExp(`(?:${PEM.source}|[^\\n])+`, 'g');

/**
 * Gives an upgrade those values, also where other objects repeat them.
 * @param unsalted the same render without salts and the time. What is not random in it follows the source
 * @throws RenderError if it cannot be told which value of a Secret to keep
 */
export function withLiveRandomValues(
  random: RandomValues,
  running: readonly KubeObject[],
  unsalted: RandomValues | undefined,
): { texts: readonly TextFile[]; notes: string[] } {
  const notes: string[] = [];
  const plain = leavesOf(unsalted);
  const isCertificate = certificatesOf(random.rendered.map(({ object }) => object));
  const { texts } = random.keep(running, {
    twinOf: ({ path, own, twin }, object) => {
      if (typeof own !== 'string' || typeof twin !== 'string') return twin;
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
    whole: ({ own, twin, others: [live] }) => {
      if (typeof own !== 'string' || typeof twin !== 'string' || typeof live !== 'string' || own === twin)
        return undefined;
      const isWhole = isAllRandom(own, twin) || (decoded(own) !== undefined && decoded(twin) !== undefined);
      return isWhole ? keptValue(own, twin, live) : undefined;
    },
    isChecksum: () => false,
    lost: ({ path }, object, isAbsent) => {
      const what = `a random part of ${path.slice(1)} cannot be found in the live value`;
      if (!isAbsent && isSecretObject(object))
        throw problem(
          nameOf(object),
          `${what}, so the upgrade would replace it`,
          'set it in the values, or edit the live value to the form that the chart gives it now. To replace all random values: kubectl convoy release sync NAME --rerender',
        );
      notes.push(`${nameOf(object)}: ${what}, and is new`);
    },
  });
  return { texts, notes };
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
