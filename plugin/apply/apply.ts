import { parseDuration } from '../../api/duration.ts';
import { RESOURCES } from '../../api/group.ts';
import { NAME_PATTERN } from '../../api/limits.ts';
import type { ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { inWriteOrder } from '../../engine/waves/writeOrder.ts';
import { findLive } from '../../kube/find.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { isAlreadyExists, isForbidden, unless } from '../../kube/transport/errors.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import type { SyncView } from '../release/syncPage.ts';
import { printable } from '../../client/text/text.ts';
import { check, type Checked } from './check.ts';
import { Driver, inOrder, type Run } from './drive.ts';
import { type Named, readNamed } from './files.ts';
import { followRollouts, reportRollouts, Unanswered } from './follow.ts';
import { refuseEnding, refuseManaged, refuseNesting, refuseOfHelm } from './manager.ts';
import { earlyTimeout, refuseUnwellDependency } from '../local/limits.ts';
import { withStability } from './settings.ts';
import type { Written } from './verdict.ts';
import { isRollbackPin, type Wanted, wantedOf } from './wanted.ts';
import { isSameSpec } from './write.ts';
import { storeAndRequest } from './request.ts';
import { typeInGit } from './remote.ts';
import type { Invocation } from '../cli/command.ts';

/** `apply`: creates or updates Releases, and follows their rollouts (docs/guides/apply.md, "Apply, roll back and delete"). */
export const apply = async (call: Invocation): Promise<number> => {
  const { flags } = call;
  refuseConflictingFlags(call);
  if (flags.output !== 'table') return await (await import('./print.ts')).printRelease(call);
  let ended: SyncView[] = [];
  const code = await Driver.use(call, async (driver) => {
    void driver.readAhead();
    const named = await wantedAll(call, driver, await readNamed(call));
    const wanted = inWriteOrder(named, ({ release }) => release).flat();
    if (flags.dryRun) return await (await import('./print.ts')).printDifference(call, driver.session, wanted);
    const releases = wanted.map(({ release }) => release);
    const [, checked, missing] = await inOrder([
      driver.requireController(
        wanted.map(namespaceOf),
        wanted.flatMap(({ live }) => live ?? []),
      ),
      Promise.all(
        wanted.map((one) => check(driver, one, { isLocal: flags.local, hasCompany: wanted.length > 1 })),
      ),
      missingNamespaces(call, driver, wanted),
      driver.readAheadFor(releases),
    ]);
    for (const [index, { release, live }] of flags.force ? [] : wanted.entries()) {
      const { written = [] } = checked[index] ?? {};
      if (live !== undefined) await refuseNesting(driver.session, live, written);
      await refuseOfHelm(driver, release, written);
    }
    if (flags.local)
      for (const [index, { release }] of wanted.entries()) {
        await refuseUnwellDependency(driver, release, { company: releases, ...checked[index] });
        for (const warning of earlyTimeout(release, flags.timeoutMs))
          call.io.stderr.write(`Warning: ${warning}\n`);
      }
    const work = {
      releases,
      written: checked.flatMap(({ written }) => written),
      deleted: checked.flatMap(({ deleted }) => deleted),
      timeoutMs:
        2 *
        Math.max(
          ...wanted.map(({ release }) => parseDuration(release.spec.healthAssessment?.deadline ?? '') ?? 0),
        ),
      before: () => createNamespaces(driver, missing),
    };
    return await driver.run(work, async (run) => {
      ended = await rollOut(call, driver, run, { wanted, checked });
      return 0;
    });
  });
  return code === 0 ? await reportRollouts(call, ended, hintsFor) : code;
};

function refuseConflictingFlags({ flags, name }: Invocation): void {
  const { filenames, chart, git, output } = flags;
  if (output === 'wide' || output === 'name')
    throw usageProblem(`invalid value "${output}" for --output`, 'use one of: yaml, json');
  if (name === undefined && filenames.length === 0)
    throw usageProblem('nothing to apply', 'kubectl convoy apply NAME -f FOLDER');
  if (name !== undefined && !new RegExp(NAME_PATTERN).test(name))
    throw usageProblem(`invalid name "${name}" for a Release`, 'use lower case letters, digits, - and .');
  if (chart !== undefined && git !== undefined)
    throw usageProblem('--chart and --git cannot be used together', 'remove one of them');
}

function namespaceOf({ release }: Wanted): string {
  return release.metadata.namespace ?? '';
}

async function wantedAll(call: Invocation, driver: Driver, named: Named): Promise<Wanted[]> {
  const { flags, name = '' } = call;
  const hasFiles = named.texts.length + named.folders.length > 0;
  if (
    hasFiles &&
    (flags.chart ??
      flags.git ??
      flags.version ??
      flags.branch ??
      flags.path ??
      flags.type ??
      (flags.remotes.length > 0 ? undefined : flags.secretRef)) !== undefined
  )
    throw usageProblem(
      '-f cannot be used with the flags for --chart and --git',
      flags.secretRef === undefined
        ? 'for a file with values, use --values'
        : 'for the login of a dependency or a base, name its server with --remote',
    );
  if (hasFiles && named.releases.length > 1)
    throw usageProblem('the files have several Releases, and other objects', 'add the NAME of one Release');
  const all = named.releases.length === 0 ? [undefined] : named.releases;
  return await Promise.all(
    all.map(async (written) => {
      const { namespace = driver.session.namespace } = written?.metadata ?? {};
      if (namespace !== (flags.namespace ?? namespace))
        throw usageProblem(
          `Release ${written?.metadata.name ?? ''} is in the namespace ${namespace}, not in ${flags.namespace ?? ''}`,
          'remove -n',
        );
      const metadata = { name: written?.metadata.name ?? name, namespace };
      const live = await driver.find(metadata);
      refuseEnding(live);
      const wanted = await wantedOf({
        metadata,
        written,
        live,
        named,
        flags,
        client: driver.session.client,
        typeOf: (release) => typeOf(driver, release),
      });
      if (live !== undefined && !flags.force && !flags.dryRun)
        refuseManaged(live, wanted.release.spec.source);
      return wanted;
    }),
  );
}

async function typeOf({ session }: Driver, release: Release): ReturnType<typeof typeInGit> {
  return await typeInGit(session, release).catch((error: unknown) => {
    if (!(error instanceof SourceError)) throw error;
    throw new CliProblem('the repository cannot be read, so nothing was changed', {
      why: [error.message],
      hints: [
        'for credentials: --secret-ref SECRET',
        'if only the controller can reach it, say what the folder is: --type yaml, kustomize or helm',
      ],
    });
  });
}

async function missingNamespaces(
  { flags }: Invocation,
  { session }: Driver,
  wanted: readonly Wanted[],
): Promise<string[]> {
  const missing: string[] = [];
  for (const name of new Set(wanted.filter(({ live }) => live === undefined).map(namespaceOf))) {
    const found = await findLive(session.client, NAMESPACES, { name }).catch((error: unknown) => {
      if (isForbidden(error)) return 'unknown';
      throw error;
    });
    if (found !== undefined) continue;
    if (!flags.createNamespace)
      throw new CliProblem(`the namespace ${name} does not exist`, {
        hints: ['correct -n, or add --create-namespace'],
      });
    missing.push(name);
  }
  return missing;
}

async function createNamespaces({ session }: Driver, names: readonly string[]): Promise<void> {
  for (const name of names)
    await session.client
      .create(NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
      .catch(unless(isAlreadyExists));
}

async function rollOut(
  call: Invocation,
  driver: Driver,
  run: Run,
  { wanted, checked }: { wanted: readonly Wanted[]; checked: readonly Checked[] },
): Promise<SyncView[]> {
  const { session } = driver;
  const written: Written[] = [];
  for (const [index, planned] of wanted.entries()) {
    const { renderRef, inputs, warnings = [], untested } = checked[index] ?? {};
    const one = stabilized(call.flags.local ? await afterOthers(call, driver, planned) : planned, untested);
    const known = { renderRef, inputs, isFresh: call.flags.local, retries: call.flags.retry };
    const result = await storeAndRequest(session, one, known);
    written.push(result);
    const stored = result.release;
    const { name, namespace = '' } = stored.metadata;
    const what = one.live === undefined ? 'created' : isSameSpec(stored, one.live) ? 'unchanged' : 'updated';
    call.io.stdout.write(
      `Release ${name} in ${namespace} is ${what}${one.notes.map((note) => `; ${note}`).join('')}.\n`,
    );
    for (const warning of warnings) call.io.stderr.write(`Warning: ${printable(warning)}\n`);
  }
  const held = written.flatMap(({ release }) => heldView(release, call));
  const others = written.filter(({ release }) => !held.some((view) => view.release === release));
  if (others.length === 0) return held;
  run.start(others.map(({ release }) => release));
  try {
    return [...held, ...(await followRollouts(call, session, run, others))];
  } catch (error) {
    const created = written.filter((_, index) => wanted[index]?.live === undefined);
    if (error instanceof Unanswered)
      for (const { release } of created) await removeUntouched(driver, release);
    throw error;
  }
}

function stabilized(wanted: Wanted, untested: ObjectKey | undefined): Wanted {
  const { release, isNew, notes } = wanted;
  const spec = isNew && untested !== undefined ? withStability(release.spec) : release.spec;
  if (untested === undefined || spec === release.spec) return wanted;
  const time = spec.healthAssessment?.stableFor ?? '';
  const note = `objects must stay healthy for ${time} (--stable-for), since ${untested.kind} ${printable(untested.name)} has no readiness probe`;
  return { ...wanted, release: { ...release, spec }, notes: [...notes, note] };
}

/** The command may have waited for another one, whose changes it must not overwrite. */
async function afterOthers(call: Invocation, driver: Driver, planned: Wanted): Promise<Wanted> {
  const live = await driver.find(planned.release.metadata);
  refuseEnding(live);
  if (live?.metadata.resourceVersion === planned.live?.metadata.resourceVersion) return planned;
  const wanted = await planned.again(live);
  if (live !== undefined && !call.flags.force) refuseManaged(live, wanted.release.spec.source);
  return wanted;
}

/** Only if no controller has written it since. Kubernetes deletes its uploads. */
async function removeUntouched({ session }: Driver, { metadata }: Release): Promise<void> {
  const { uid = '', resourceVersion = '' } = metadata;
  await session.client.delete(RESOURCES.Release, metadata, { uid, resourceVersion });
}

/** A Release that does not follow its source, so that waiting would be in vain. */
function heldView(release: Release, { io }: Invocation): SyncView[] {
  const { suspend, suspendReason, pin } = release.spec;
  if (suspend !== true && pin === undefined) return [];
  const [what, reason] = suspend === true ? ['Suspended', suspendReason] : ['Pinned', pin?.reason];
  const why = `${what}${reason === undefined ? '' : ` (${reason})`}: the Release has the new input, but does not apply it`;
  return [
    {
      release,
      inventory: [],
      state: { phase: 'failed', why },
      request: undefined,
      since: io.now().getTime(),
    },
  ];
}

function hintsFor({ release }: SyncView): string[] {
  const {
    metadata: { name, namespace = '' },
    spec,
    status,
  } = release;
  if (spec.suspend === true)
    return [`kubectl convoy release resume ${name} -n ${namespace}, and repeat this command`];
  if (spec.pin !== undefined)
    return [
      ...(isRollbackPin(release) ? ['apply a changed input, which ends the pin'] : []),
      `to apply this input: kubectl convoy release unpin ${name} -n ${namespace}, and repeat this command`,
    ];
  const isOver = status?.rollout?.state === 'RolledBack' || status?.rollout?.state === 'Failed';
  return [
    'fix the cause, and repeat the command',
    ...(isOver ? ['to try the same version again: add --retry'] : []),
  ];
}
