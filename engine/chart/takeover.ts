import type { KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { problem } from '../objects/errors.ts';
import { helmPhasesOf } from '../objects/helmAnnotations.ts';
import { sameJson } from '../objects/value.ts';
import type { TextFile } from '../source/files.ts';
import { isSecretObject } from '../source/secretObject.ts';
import type { Recorded } from './helmRecord.ts';
import type { Leaf } from './leaves.ts';
import { idOf, nameOf, objectsIn } from './output.ts';
import type { RandomValues } from './randomValues.ts';

const FLOAT = /\d(?:\.\d+)?e\+\d\d/g;

/**
 * Gives the first render of an installation the random values that its objects have (docs/guides/from-helm.md, "Random values").
 * Nothing else is taken from Helm, which may have had another chart, or a post-renderer.
 * @param running the live objects, which a failed revision may not have reached
 * @param isSame whether they were made of the same chart and values
 * @param keepsChecksums a checksum of a looked-up Secret differs from that of the install, although the Secret is the same
 * @throws RenderError if a value of a Secret would be replaced
 */
export function takenOver(
  random: RandomValues,
  { manifest = '', hooks = [] }: Pick<Recorded, 'manifest' | 'hooks'>,
  {
    running,
    isSame,
    keepsChecksums = isSame,
  }: { running: readonly KubeObject[]; isSame: boolean; keepsChecksums?: boolean },
): { texts: readonly TextFile[]; notes: string[] } {
  const notes = new Set<string>();
  const applied = objectsIn([{ text: manifest }]);
  const recorded = [...applied, ...objectsIn(hooks.map((hook) => ({ text: hook.manifest })))];
  const { texts, ids } = random.keep([...running, ...recorded], {
    whole: (leaf, object) =>
      (keepsChecksums ? checksumIn(leaf) : undefined) ??
      (isSame ? asDeployed(leaf, object, notes) : undefined),
    isChecksum: ({ own, twin }) => !isSame || sameJson(own, twin),
    lost: ({ path }, object) => lose(object, path, notes),
  });
  const dropped = applied.filter((object) => !ids.has(idOf(object, random.namespace))).map(nameOf);
  if (dropped.length > 0)
    notes.add(
      `Helm has applied ${firstLines(dropped, 10).join(', ')}, which the chart does not have now: Convoy leaves such objects, so delete those that are not needed`,
    );
  return { texts, notes: [...notes] };
}

function checksumIn({ path, own, others: [earlier] }: Leaf): unknown {
  const isChecksum = /\.template\.metadata\.annotations\..*(?:checksum|hash)/i.test(path);
  return isChecksum && [own, earlier].every((one) => /^[0-9a-f]{32,}$/.test(String(one)))
    ? earlier
    : undefined;
}

function asDeployed({ own, twin, others }: Leaf, object: KubeObject, notes: Set<string>): unknown {
  if (!sameJson(own, twin)) return others.length === 1 ? others[0] : undefined;
  // helm reads a number as a float from values, but not from `--set`.
  const whole = typeof own === 'string' ? own.replaceAll(FLOAT, (float) => String(Number(float))) : own;
  if (whole === own || !others.includes(whole)) return own;
  notes.add(
    `${nameOf(object)} has a number from helm's --set, which the next change writes with an exponent: move it to spec.content.helm.set`,
  );
  return whole;
}

function lose(object: KubeObject, path: string, notes: Set<string>): void {
  const phases = helmPhasesOf(object);
  if (phases.length > 0 && !phases.some((phase) => /upgrade/i.test(phase))) return;
  const what = `the random value in ${path.slice(1)} cannot be found in what is installed`;
  if (isSecretObject(object))
    throw problem(
      nameOf(object),
      `${what}, so the takeover would replace it`,
      'set it in the values, or take over the chart and values that are installed first. To replace all random values: kubectl convoy release sync NAME --rerender',
    );
  notes.add(`${nameOf(object)}: ${what}, and is new`);
}
