import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { KubeClient } from '../../kube/client.ts';
import type { Wanted } from './input.ts';
import type { Invocation } from '../cli/command.ts';
import { textOf } from '../../client/lines/text.ts';
import { dataText } from '../../client/lines/data.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { previewRelease, reportOf } from '../../client/diff/diffRelease.ts';
import { diffPage } from '../diff/page.ts';
import { isUnverified } from '../../client/diff/report.ts';
import { documents } from '../print/documents.ts';
import type { Session } from '../../client/session/session.ts';
import { printable } from '../../client/text/text.ts';
import { review } from './check.ts';
import { readNamed } from './files.ts';
import { typeInGit } from './remote.ts';
import { asIfUploaded } from './uploadReads.ts';
import { wantedOf } from './wanted.ts';
import { keyString } from '../../api/object.ts';
import { confirmLosses } from './consent.ts';
import { lossesOf } from './losses.ts';
import type { Loss } from '../../engine/plan/losses.ts';
import { changesIn, findForeign } from '../../client/diff/changes.ts';
import { withTarget } from '../../client/session/target.ts';
import { mayTakeAll, refuseTakeover } from './takeover.ts';

/** `apply -o yaml`: prints a new Release. It needs no cluster. */
export async function printRelease(call: Invocation): Promise<number> {
  const { flags, io, name } = call;
  if (name === undefined || flags.filenames.length > 0 || (flags.chart ?? flags.git) === undefined)
    throw usageProblem(
      '--output needs a NAME, and --chart or --git: local files cannot be part of a printed Release',
      'to see the objects of files: kubectl convoy render -f FILES',
    );
  const refuse = (): Promise<never> => Promise.reject(new SourceError('its credentials are in the cluster'));
  const client = new KubeClient({ request: refuse, stream: refuse, close: () => Promise.resolve() });
  const typeOf = (release: Release): ReturnType<typeof typeInGit> =>
    typeInGit(
      { client, kubectlFlags: [] },
      { ...release, metadata: { namespace: 'default', ...release.metadata } },
    ).catch((error: unknown) => {
      if (!(error instanceof SourceError)) throw error;
      io.stderr.write(
        `Warning: the files will decide about the type of the folder; to say it yourself, add --type. The repository cannot be read: ${printable(error.message)}\n`,
      );
      return 'yaml' as const;
    });
  const metadata = { name, ...(flags.namespace !== undefined && { namespace: flags.namespace }) };
  const wanted = await wantedOf({
    metadata,
    written: undefined,
    live: undefined,
    named: await readNamed(call),
    flags,
    typeOf,
  });
  for (const warning of await review(wanted)) io.stderr.write(`Warning: ${printable(warning)}\n`);
  io.stdout.write(
    flags.output === 'json' ? await dataText(wanted.release, 'json') : await documents([wanted.release]),
  );
  io.stderr.write('Nothing was applied: --output only prints the Release.\n');
  return 0;
}

/** `apply --dry-run`: prints what `release diff` would after the Releases are written. @returns 1 if a sync would fail, or may. @throws CliProblem if `apply` would refuse a takeover or a loss */
export async function printDifference(
  call: Invocation,
  home: Session,
  all: readonly Wanted[],
): Promise<number> {
  const { io, paint, width, flags } = call;
  const losses: Loss[] = [];
  let code = 0;
  for (const wanted of all) {
    const { release, live, uploads } = wanted;
    const { name } = release.metadata;
    const held = release.spec.suspend === true ? 'suspended' : release.spec.pin && 'pinned';
    const notes = [
      ...(live === undefined ? [`the Release ${name} does not exist: it would be created`] : []),
      ...(held === undefined ? [] : [`the Release is ${held}: this is what would change without that`]),
      ...(flags.rerender
        ? ['--rerender replaces the random values of a chart, which this does not show']
        : []),
      ...wanted.notes,
      ...(await review(wanted)),
    ];
    const syncPolicy = { createNamespace: {}, ...release.spec.syncPolicy };
    const makesNamespace = flags.createNamespace && release.spec.targetNamespace === undefined;
    const previewed = makesNamespace ? { ...release, spec: { ...release.spec, syncPolicy } } : release;
    const session = asIfUploaded(home, uploads);
    const input = {
      release: previewed,
      local: undefined,
      notes,
      isAlone: all.length === 1,
      asksAboutLosses: true,
    };
    await withTarget(session, release, async (target) => {
      const preview = await previewRelease({ session, target }, input, () => undefined);
      const report = reportOf(preview);
      io.stdout.write(textOf(diffPage(report, { now: io.now(), width, paint })));
      if (isUnverified(report)) code = 1;
      if (release.spec.clusterRef !== undefined) return;
      const foreign = await findForeign(preview);
      if (!mayTakeAll(wanted, flags)) await refuseTakeover(preview, foreign, flags);
      const others = new Map(foreign.map(({ planned, live: found }) => [keyString(planned.key), found]));
      losses.push(...(await lossesOf(changesIn(preview.previews, preview, { others }), preview)));
    });
  }
  await confirmLosses(call, losses);
  return code;
}
