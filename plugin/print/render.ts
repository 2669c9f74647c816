import type { KubeObject } from '../../api/object.ts';
import { parseJson } from '../../engine/yaml/json.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { objectsText } from '../cli/printObjects.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { Secrecy } from '../../client/compare/secrecy.ts';
import { toldObject } from '../../client/history/stored.ts';
import { planInput, releaseAmong } from '../offline/input.ts';
import { readManifests } from '../offline/manifests.ts';
import { renderOffline } from '../offline/plan.ts';
import { renderRelease } from '../../client/render/renderRelease.ts';
import { getRelease } from '../../client/session/get.ts';
import { withSession } from '../../client/session/session.ts';
import { withTarget } from '../../client/session/target.ts';
import { printable } from '../../client/text/text.ts';
import type { Release } from '../../api/release.ts';
import { isIdleHook } from '../../engine/hooks/idleHooks.ts';
import { withoutDecrypted } from '../offline/decrypted.ts';
import { documents } from './documents.ts';

interface Rendered {
  release: Release | undefined;
  objects: readonly KubeObject[];
  secrecy: Secrecy;
  warnings: readonly string[];
}

/** `render NAME` and `render -f FILE…`: prints the objects that a sync would apply. */
export const render: Command = async (invocation) => {
  const { flags, name, io } = invocation;
  const { output, filenames, showSecrets } = flags;
  if (output === 'wide')
    throw usageProblem('invalid value "wide" for --output', 'use one of: yaml, json, name');
  if ((name === undefined) === (filenames.length === 0))
    throw usageProblem(
      name === undefined ? 'nothing to render' : 'the name of a Release and -f cannot be used together',
      'pass either the name of a Release, or files: kubectl convoy render -f FILE',
    );
  const {
    release,
    objects: all,
    secrecy,
    warnings,
  } = await (name === undefined ? offline(invocation) : live(invocation, name));
  for (const warning of warnings) io.stderr.write(`Warning: ${printable(secrecy.say(warning))}\n`);
  const objects = all.filter((object) => !isIdleHook(object, release));
  const shown = showSecrets ? objects : objects.map((object) => toldObject(object, secrecy));
  io.stdout.write(
    output === 'json' || output === 'name' ? await objectsText(shown, output) : await documents(shown),
  );
  return 0;
};

async function offline({ flags, io }: Invocation): Promise<Rendered> {
  const { filenames, namespace = 'default' } = flags;
  const manifests = await readManifests(filenames, io.stdin, namespace);
  const { texts, notes, secrets } = manifests;
  const { result, blind } = await withoutDecrypted(manifests, async (from) =>
    renderOffline(await planInput(from), namespace),
  );
  const { release } = releaseAmong(texts) ?? {};
  const hasSets = release === undefined && result.objects.some(({ kind }) => kind === 'ReleaseSet');
  return {
    release,
    objects: hasSets
      ? await (await import('../offline/sets.ts')).releasesOfSets(result.objects, namespace)
      : result.objects,
    secrecy: new Secrecy({ secrets, blind }),
    warnings: [...result.warnings, ...notes],
  };
}

async function live({ flags, io }: Invocation, name: string): Promise<Rendered> {
  return await withSession(flags, io.env, async (session) => {
    const release = await getRelease(session, name);
    const made = await withTarget(session, release, (target) =>
      renderRelease({ session, target, discovery: new Discovery(target.transport) }, release),
    );
    const { bodies, warnings } = made.render;
    // Only the bodies have large numbers exactly.
    const objects = Array.from(bodies.values(), ({ text }) => parseJson(text) as KubeObject);
    return { release, objects, secrecy: new Secrecy(made), warnings: [...warnings, ...(made.notes ?? [])] };
  });
}
