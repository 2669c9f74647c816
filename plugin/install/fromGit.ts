// `install --from-git`, and later changes of such an installation (docs/operation/install.md, "A cluster that follows Git").
import { FIELD_MANAGER, RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { hasAppliedVersion, wantedFailure } from '../../api/version.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { withoutSyncWave } from '../../engine/admission/registration.ts';
import { grantObjects, replacedBindings } from '../../engine/installation/grants.ts';
import { objectsOf } from '../../engine/installation/installation.ts';
import { isRoot, ROOT_NAME, rootRelease } from '../../engine/installation/root.ts';
import { defined, sameJson } from '../../engine/objects/value.ts';
import { safePath } from '../../engine/source/files.ts';
import { hasCredentials } from '../../engine/source/gitUrl.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { serverVersion } from '../../kube/serverVersion.ts';
import { isAlreadyExists, unless, unlessGone } from '../../kube/transport/errors.ts';
import { reviewRelease } from '../../engine/admission/release.ts';
import { textOf } from '../../client/lines/text.ts';
import { bring, type Change, requireVersion } from './bring.ts';
import { type Clone, mergeAdvice, readClone, refuseOtherBranch, refuseOtherRepository } from './clone.ts';
import { findPrograms } from './deployments.ts';
import { GitFiles } from './gitFiles.ts';
import { LOGIN_SECRET, loginOf } from './gitLogin.ts';
import { requireNamespaces } from './namespaces.ts';
import { applyObjects, applyThroughWebhook, resourceOf, untilObjects } from './objects.ts';
import { ownSettingsOf } from './ownSettings.ts';
import {
  grantsOf,
  merged,
  type Plan,
  planOf,
  refuseDowngrade,
  settingsOf,
  teamsOf,
  without,
  withPushedImage,
} from './plan.ts';
import { ensurePushSecret } from './pushSecret.ts';
import { type InstallRecord, named } from './record.ts';
import { Steps } from './steps.ts';
import { mutate } from '../../engine/mutations/mutate.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { shellWord } from '../../api/text.ts';

type Place = NonNullable<InstallRecord['git']>;

/** The clone in which the command runs, and what the cluster follows. */
interface Workplace {
  files: GitFiles;
  clone: Clone;
  place: Place;
  branch: string | undefined;
}

export async function throughGit(change: Change): Promise<void> {
  const { flags, io } = change.call;
  const { branch, ...place } = await (flags.fromGit === undefined ? followedPlace(change) : placeOf(change));
  const files = await GitFiles.open(place, io.env);
  const clone = await readClone(io.env);
  refuseOtherRepository(clone, place.url);
  await (flags.fromGit === undefined ? rewriteFiles : bootstrap)(change, { files, clone, place, branch });
}

/** Only the live root says which folder is this cluster's. A file may have been copied from another cluster, or moved. */
async function followedPlace({
  session: { client },
  before,
}: Change): Promise<Place & Pick<Workplace, 'branch'>> {
  const namespace = before?.settings.namespace ?? '';
  const root = await client.get<Release>(RESOURCES.Release, { namespace, name: ROOT_NAME }).catch(unlessGone);
  const { source, content } = root?.spec ?? {};
  const path = safePath(content?.path ?? '');
  if (source?.git !== undefined && path !== undefined)
    return { url: source.git.url, path: path || '.', branch: source.git.branch };
  throw new CliProblem(
    `this installation is kept in Git, but no Release ${ROOT_NAME} in ${namespace} says in which folder, so nothing was changed`,
    { hints: ['bring it back: kubectl convoy install --from-git URL --path FOLDER'] },
  );
}

function placeOf({ call: { flags } }: Change): Place & Pick<Workplace, 'branch'> {
  const { fromGit: url = '' } = flags;
  const path = flags.path === undefined ? undefined : safePath(flags.path);
  if (path === undefined)
    throw usageProblem(
      '--from-git needs a folder of the repository',
      'add --path clusters/NAME, from the top of the repository',
    );
  if (hasCredentials(url))
    throw usageProblem(
      'the URL of --from-git has a login, which would be committed',
      'remove it, and use --git-login',
    );
  return { url, path: path || '.', branch: flags.branch };
}

/** Files that exist are installed as they are, so that a new cluster gets what the old one had. */
async function bootstrap(change: Change, { files, clone, place, branch }: Workplace): Promise<void> {
  const { call, session, before, options } = change;
  const { flags, io } = call;
  const { client } = session;
  const [written, writtenRoot] = [await files.readPlan(), await files.readRoot()];
  const { namespace } = written?.record.settings ?? settingsOf(call, before, session.namespace);
  const secretRef = flags.gitLogin.length > 0 ? { name: LOGIN_SECRET } : undefined;
  let root =
    writtenRoot ?? rootRelease(namespace, defined({ url: place.url, branch, secretRef }), place.path);
  const live = await client.get<Release>(RESOURCES.Release, root.metadata).catch(unlessGone);
  refuseOtherRoot(root, live, { ...place, branch });
  const { problems } = await reviewRelease(root, namespace);
  if (problems.length > 0)
    throw new CliProblem('the root Release would be invalid, so nothing was changed', {
      why: problems,
      hints: ['correct --from-git, --path and --branch, or root.yaml'],
    });
  const login = await loginOf(client, root, flags.gitLogin);
  requireVersion(await serverVersion(session.transport));

  let plan = written ?? (await nextPlan(change, { record: before, grants: await liveGrants(change) }, place));
  const isMoving = before !== undefined && before.git === undefined && writtenRoot === undefined;
  const own = isMoving ? await ownSettingsOf(client, plan.parts.programs, options.signal) : undefined;
  if (own !== undefined && own.mutations.length > 0)
    root = { ...root, spec: { ...root.spec, mutations: own.mutations } };
  if (written !== undefined)
    io.stdout.write(`The settings are those in ${files.folder}. To change them: kubectl convoy upgrade\n`);
  io.stdout.write(`Convoy ${plan.record.version} on ${session.server}, in namespace ${namespace}\n`);
  // Under the field manager of the controller, so that a later commit can also remove fields.
  const asController = { ...options, manager: FIELD_MANAGER, force: options.force || before !== undefined };
  const isFollowing = before?.git !== undefined && hasAppliedVersion(live?.status);
  if (!isFollowing) {
    await createTeams(change, plan);
    const rights = `Releases in ${namespace} may write everything`;
    const { leftOut, unserved } = await bring(
      { ...change, options: asController },
      withMutations(plan, root),
      () => Promise.resolve(rights),
    );
    io.stderr.write(leftOut + textOf(unserved));
    if (leftOut !== '') plan = inGit(plan, { ...place, lacksSyncWave: true });
  }
  await applyObjects(client, login, { ...options, force: true });
  if (!isFollowing) await startRoot({ ...change, options: asController }, root);
  if (written === undefined) await files.writePlan(plan);
  if (writtenRoot === undefined) await files.writeRoot(root);
  const status = `To see whether the cluster has them: kubectl convoy release status ${root.metadata.name} -n ${namespace}`;
  io.stdout.write(
    textOf([
      '',
      `Convoy follows ${place.path} in ${place.url}.`,
      ...(own?.notes ?? []),
      ...(await files.advice('Install Convoy', mergeAdvice(clone, root.spec.source.git?.branch))),
      status,
    ]),
  );
}

/** The pods may need what root.yaml adds, such as a toleration, before the root Release can run. @throws RenderError */
function withMutations(plan: Plan, { spec: { mutations = [] } }: Release): Plan {
  const problems = new Problems();
  const sources = plan.parts.programs.map((object) => ({ object, where: 'convoy.yaml' }));
  const programs = mutate(sources, mutations, problems).map(({ object }) => object);
  problems.throwIfAny();
  return { ...plan, parts: { ...plan.parts, programs } };
}

/** A copied folder would otherwise make this cluster follow the folder of another one. */
function refuseOtherRoot(
  root: Release,
  live: Release | undefined,
  { url, path, branch }: Place & { branch: string | undefined },
): void {
  const placeIn = ({ spec }: Release): unknown[] => [
    spec.source.git?.url,
    spec.content?.path,
    branch && spec.source.git?.branch,
  ];
  const { name, namespace = '' } = root.metadata;
  if (!sameJson(placeIn(root), [url, path, branch]))
    throw new CliProblem(
      'root.yaml names another repository, branch or folder than this command, so nothing was changed',
      {
        hints: [
          'correct the flags or the file. If you have copied the folder of another cluster, delete its subfolder convoy',
        ],
      },
    );
  if (
    live !== undefined &&
    hasAppliedVersion(live.status) &&
    !(isRoot(live) && sameJson(placeIn(live), placeIn(root)))
  )
    throw new CliProblem(`Release ${name} in ${namespace} follows something else, so nothing was changed`, {
      hints: [
        'check --context',
        'to move the cluster: commit the new source in the root.yaml that it follows now',
      ],
    });
}

/** It prunes nothing until it has applied itself from Git. @throws CliProblem if it cannot read the repository */
async function startRoot({ call, session: { client }, options }: Change, root: Release): Promise<void> {
  const spec = {
    ...root.spec,
    suspend: false,
    syncPolicy: { ...root.spec.syncPolicy, prune: { orphaned: false } },
  };
  await new Steps(call).run('repository', async () => {
    await applyThroughWebhook(client, { ...root, spec }, { ...options, force: true });
    let status: Release['status'];
    const hasFetched = (object: KubeObject): boolean => {
      ({ status } = object as Release);
      const isCurrent = status?.observedGeneration === object.metadata.generation;
      return isCurrent && (status?.source?.revision ?? wantedFailure(status)) !== undefined;
    };
    await untilObjects(client, [root], hasFetched, options.signal);
    const { revision } = status?.source ?? {};
    if (revision !== undefined) return `the controller reads ${revision}`;
    // It has applied nothing. Without it, the next command gets a new answer.
    await client.delete(RESOURCES.Release, root.metadata);
    throw new CliProblem('the controller cannot read the repository', {
      why: [wantedFailure(status)?.message ?? ''],
      hints: [
        'for a private repository, add --git-login password=TOKEN_FILE',
        'if the repository is empty, push a first commit',
      ],
    });
  });
}

/** `upgrade`, and `install` with more rights. The cluster gets the change with its commit. */
async function rewriteFiles(change: Change, { files, clone, place, branch }: Workplace): Promise<void> {
  const { call, session } = change;
  refuseOtherBranch(clone, await files.readRoot(), defined({ url: place.url, branch }));
  const written = await files.readPlan();
  if (written === undefined)
    throw new CliProblem(
      `this installation is kept in Git, and this checkout has no convoy.yaml in ${files.folder}`,
      {
        hints: [
          `run the command in an up-to-date clone of ${place.url}`,
          'if the file was deleted, repeat the command with --from-git that has made it',
        ],
      },
    );
  const plan = await nextPlan(change, written, { ...written.record.git, ...place });
  const { settings, version } = plan.record;
  if (settings.receivesPushes === true)
    await new Steps(call).run('pushes', () => ensurePushSecret(session.client, settings.namespace));
  await files.writePlan(plan);
  const gone = without(
    [...written.grants, ...objectsOf(written.parts)],
    [...plan.grants, ...objectsOf(plan.parts)],
  );
  const deletions = gone.map(
    ({ kind, metadata: { name, namespace } }) =>
      `  kubectl delete ${kind.toLowerCase()} ${shellWord(name)}${namespace === undefined ? '' : ` -n ${namespace}`}`,
  );
  call.io.stdout.write(
    textOf([
      `This installation follows Git, so the cluster changes only with a commit. The image is ${settings.image}.`,
      ...(await files.advice(`Update Convoy ${version}`, mergeAdvice(clone, branch))),
      ...(gone.length === 0
        ? []
        : ['No commit deletes a part of Convoy. Afterwards, delete what is no longer needed:', ...deletions]),
    ]),
  );
}

async function nextPlan(
  { call, session, options }: Change,
  earlier: { record: InstallRecord | undefined; grants: KubeObject[] },
  place: Place,
): Promise<Plan> {
  const { flags } = call;
  const { record: before } = earlier;
  refuseDowngrade(before, call);
  const given = settingsOf(call, before, session.namespace);
  if (given.isNamespaced)
    throw usageProblem('an installation for one namespace cannot follow Git', 'uninstall it first');
  const teams = teamsOf(call, session.namespace, given);
  const added = grantsOf(call, { grant: flags.grant ?? 'none', teams, settings: given });
  await requireNamespaces(session.client, added, given.namespace);
  const kept = without(
    earlier.grants,
    flags.grant === undefined ? [] : replacedBindings(flags.grant, teams, given),
  );
  const grants = merged(kept, [...added, ...grantObjects('cluster-admin', [given.namespace], given)]);
  const settings = await withPushedImage(call, given, options.signal);
  const found =
    before === undefined || before.git !== undefined
      ? []
      : await findPrograms(session.client, settings, options);
  return inGit(
    planOf(settings, grants, { ...(before && { before }), found, given: flags.controllerArgs }),
    place,
  );
}

function inGit({ parts, grants, record }: Plan, git: Place): Plan {
  const webhooks = git.lacksSyncWave === true ? parts.webhooks.map(withoutSyncWave) : parts.webhooks;
  return { parts: { ...parts, webhooks }, grants, record: { ...record, git } };
}

/** The record of an earlier installation has only their names. */
async function liveGrants({ session: { client }, before }: Change): Promise<KubeObject[]> {
  const found = await Promise.all(
    (before?.grants ?? []).map((one) => client.get(resourceOf(one), one.metadata).catch(unlessGone)),
  );
  return found.flatMap((one) =>
    one === undefined
      ? []
      : {
          ...named(one),
          ...defined({ rules: one['rules'], roleRef: one['roleRef'], subjects: one['subjects'] }),
        },
  );
}

/** On a new cluster, the rights come before the commit that has the Namespaces. */
async function createTeams({ session: { client } }: Change, { grants }: Plan): Promise<void> {
  for (const name of new Set(grants.flatMap(({ metadata }) => metadata.namespace ?? [])))
    await client
      .create(NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
      .catch(unless(isAlreadyExists));
}
