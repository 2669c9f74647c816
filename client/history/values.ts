import { isAppliedVersion } from '../../api/version.ts';
import { flagsOf, withAssignments } from '../../engine/chart/assignments.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { merge, merged } from '../../engine/chart/helmRecord.ts';
import { leavesBelow, reachesSecretIn } from '../../engine/chart/secretAssignments.ts';
import { secretsIn, withValuesAt } from '../../engine/import/secrets.ts';
import { objectsOfStored } from '../../engine/render/storedObjects.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import {
  type GivenValues,
  givenValuesIn,
  valuesOfVersion,
  versionBehindSpec,
} from '../../engine/status/versionValues.ts';
import { fetchValues } from '../../source/read/read.ts';
import { fetchSecrets } from '../../source/read/secrets.ts';
import { filesOf } from '../../source/read/unpack.ts';
import { CliProblem } from '../base/problem.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import { nameOf, type Reference, resolveReference, StoredRenders } from './stored.ts';

/** The values that a version was given, without those of the chart, and with secret ones hidden. @throws CliProblem, SourceError */
export async function readValues(
  session: Session,
  name: string,
  reference: Reference,
): Promise<{ values: unknown; notes: string[] }> {
  const release = await getRelease(session, name);
  const { spec, status = {} } = release;
  const store = await StoredRenders.of(session, release);
  const named = resolveReference(reference, release, store.held);
  const entry = status.history?.find(
    ({ renderRef, number }) => renderRef === named.renderRef && (named.number ?? number) === number,
  );
  const isOfSpec =
    contentTypeOf(spec) === 'helm' &&
    isAppliedVersion(status, named.renderRef) &&
    versionBehindSpec(release) === undefined;
  const helm = valuesOfVersion(entry) ?? (isOfSpec ? givenValuesIn(spec.content?.helm) : undefined);
  if (helm === undefined)
    throw new CliProblem(`the values of ${nameOf(named)} of Release ${name} are not recorded`, {
      why: ['the history has them only for charts that `kubectl convoy apply` has applied'],
      hints: ['to see the objects of that version: remove --show-values'],
    });
  const from = await fetchValues(session.client, { ...release, spec: { ...spec, content: { helm } } });
  const { texts, notes } = await uploadedTexts(session, helm);
  const values = withAssignments(merge(merged([...texts, ...from.texts]), helm.values ?? {}), [
    ...flagsOf(helm),
    ...from.flags.map(({ flag }) => flag),
  ]);
  const reachesSecret = reachesSecretIn(objectsOfStored(await store.read(named)));
  const ofSecrets = leavesBelow(values).filter(
    ([, value]) => from.hidden.includes(String(value)) || reachesSecret(String(value)),
  );
  const hidden = [...secretsIn(values, { showsSecrets: false }), ...ofSecrets.map(([path]) => path)];
  return { values: withValuesAt(values, hidden, () => '(hidden)'), notes };
}

async function uploadedTexts(
  session: Session,
  { valuesFiles = [], valuesSource }: GivenValues,
): Promise<{ texts: string[]; notes: string[] }> {
  const { names } = valuesSource?.secret ?? {};
  if (names === undefined)
    return {
      texts: [],
      notes: valuesFiles.map(({ path }) => `the values of ${path} are in the source, and are not shown`),
    };
  const files = await filesOf(await fetchSecrets(names, session));
  return {
    texts: valuesFiles.map(({ path }) => textOf(files.find((file) => file.path === path))),
    notes: [],
  };
}
