// The refusal of `apply` to take what is not its own (docs/guides/apply.md, "When apply refuses").
//
// Example: the chart has the ConfigMap `settings`, which exists and belongs to the Helm release `billing`. The command fails, unless
// `--take-ownership` is given. If the ConfigMap belongs to the Helm release that the Release takes over, no flag is needed.
import { describe, groupOf, isNamespace, keyString, type KubeObject } from '../../api/object.ts';
import { isOwnedByAnother } from '../../api/ownership.ts';
import { count, firstLines } from '../../api/text.ts';
import { hasAppliedVersion } from '../../api/version.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { type Foreign, type Upcoming, whyUnread } from '../../client/diff/changes.ts';
import { objectsIn } from '../../engine/chart/output.ts';
import { readRecord } from '../../engine/chart/helmRecord.ts';
import { helmReleaseOf, holderOf, needsConsent } from '../../engine/plan/takeover.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { ApiError, isForbidden } from '../../kube/transport/errors.ts';
import type { Wanted } from './input.ts';
import { helmRecordOf } from '../../source/chart/helmRecords.ts';
import type { Flags } from '../cli/flags.ts';
import { mayTake } from './manager.ts';

const NAMED = 20;

/** A Release in a file is reviewed like one in Git, and adopts by its own rules. */
export function mayTakeAll({ isFromFile }: Wanted, flags: Flags): boolean {
  return isFromFile || mayTake(flags);
}

/**
 * An object that the user may not read is only named in the list of changes: the controller may have rights that the user lacks.
 * @throws CliProblem if an object needs `--take-ownership`
 */
export async function refuseTakeover(
  upcoming: Upcoming,
  foreign: readonly Foreign[],
  { namespace }: Pick<Flags, 'namespace'>,
): Promise<void> {
  const { release, secrecy } = upcoming;
  const taker = { release, namesNamespace: namespace !== undefined };
  const marked = foreign.filter(
    ({ planned, live }) =>
      !isForbidden(live) && needsConsent(planned, live instanceof ApiError ? undefined : live, taker),
  );
  if (marked.length === 0) return;
  const recorded = await recordedByHelm(upcoming);
  const taken = marked.filter(({ planned }) => !recorded.has(keyString(planned.key)));
  if (taken.length === 0) return;
  const isOfRelease = taken.some(
    ({ live }) => !(live instanceof ApiError) && isOwnedByAnother(live, release),
  );
  const { name, namespace: home = '' } = release.metadata;
  throw new CliProblem(
    `Release ${name} in ${home} would take over ${count(taken.length, 'object')}, so nothing was changed`,
    {
      why: firstLines(taken, NAMED, (one) => secrecy.say(ownerLine(one))),
      hints: [
        'to leave them alone: give your objects other names',
        'to overwrite them, and to delete them with this Release: add --take-ownership',
        ...(taken.some(({ planned }) => isNamespace(planned.key))
          ? ['if two folders have the same Namespace, remove it from one of them']
          : []),
        ...(isOfRelease
          ? [
              'another Release also has to give its objects up: see docs/reference/deletion.md, "Moving objects to another Release"',
            ]
          : []),
      ],
    },
  );
}

function ownerLine({ planned: { key }, live }: Foreign): string {
  if (live instanceof ApiError) return `${describe(key)} may exist, and cannot be read: ${whyUnread(live)}`;
  const holder = holderOf(live);
  return `${describe(key)} ${holder === undefined ? 'exists, and has no owner' : `belongs to ${holder}`}`;
}

/**
 * The objects of the Helm release that a first version takes over, by key. helm does not check the objects of its deployed revision, even if
 * somebody has replaced one by hand. A failed one may list objects that it never made.
 */
export async function recordedByHelm({
  target,
  release,
}: Upcoming): Promise<ReadonlyMap<string, KubeObject>> {
  const { spec, status } = release;
  if (contentTypeOf(spec, status) !== 'helm' || hasAppliedVersion(status)) return new Map();
  const own = helmReleaseOf(release);
  const record = await helmRecordOf(target, own);
  const { manifest = '' } = (record?.status === 'deployed' ? readRecord(record.data) : undefined) ?? {};
  return new Map(
    objectsIn([{ text: manifest }]).flatMap((object) => {
      const { apiVersion, kind, metadata } = object;
      const key = { group: groupOf(apiVersion), kind, name: metadata.name };
      // The manifest does not say whether a kind has namespaces.
      return ['', metadata.namespace ?? own.namespace].map(
        (namespace) => [keyString({ ...key, namespace }), object] as const,
      );
    }),
  );
}
