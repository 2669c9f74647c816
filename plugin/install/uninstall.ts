import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import { isShared } from '../../engine/installation/installation.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS, CONFIG_MAPS } from '../../kube/resource.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import type { Command } from '../cli/command.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { withSession } from '../../client/session/session.ts';
import { deleteInstalled } from './objects.ts';
import { findRecords, type InstallRecord, recordObject, chosenAmong } from './record.ts';
import { Steps } from './steps.ts';

/** The kinds that users create. As long as one exists, the CRDs stay: deleting a CRD deletes its objects. */
const USED = [
  RESOURCES.ReleaseSet,
  RESOURCES.Release,
  RESOURCES.Cluster,
  RESOURCES.Fleet,
  RESOURCES.GlobalHealthRuleSet,
];

/** The `uninstall` command. It deletes only what `install` has applied, and never an object of a Release. */
export const uninstall: Command = async (call) => {
  const { flags, io } = call;
  await withSession(flags, io.env, async ({ client }) => {
    const records = await findRecords(client);
    const record = chosen(records, flags.namespace);
    const others = records.filter((one) => one !== record);
    const used = await inUse(client, records);
    const steps = new Steps(call);
    const { namespace } = record.settings;
    const ofKinds = (...kinds: string[]) => record.objects.filter(({ kind }) => kinds.includes(kind));
    // First: without the webhook, they would block all changes of Releases.
    await steps.run('webhook', () =>
      removal(client, ofKinds('ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration')),
    );
    await steps.run('programs', () => removal(client, ofKinds('Deployment')));
    await steps.run('other objects', async () => {
      const isKept = (object: KubeObject): boolean =>
        object.kind === 'Namespace' || (isShared(object) && (others.length > 0 || used.length > 0));
      const rest = [...record.grants, ...record.objects].filter((object) => !isKept(object));
      const text = await removal(client, rest);
      await deleteOwn(client, namespace);
      return text;
    });
    await client.delete(CONFIG_MAPS, recordObject(namespace).metadata);
    io.stdout.write(leftText(namespace, used));
  });
  return 0;
};

function chosen(records: readonly InstallRecord[], namespace: string | undefined): InstallRecord {
  const record = chosenAmong(records, namespace);
  if (record === undefined)
    throw new CliProblem('no installation of Convoy was found', {
      why: ['only an installation by kubectl convoy install can be removed'],
      hints: ['if Convoy was installed with Helm or Kustomize, remove it with that tool'],
    });
  return record;
}

async function removal(client: KubeClient, objects: readonly KubeObject[]): Promise<string> {
  const deleted = await Promise.all(objects.map((object) => deleteInstalled(client, object)));
  return `${count(deleted.filter(Boolean).length, 'object')} deleted`;
}

/** The Secret with the certificates, which the webhook has created. */
async function deleteOwn(client: KubeClient, namespace: string): Promise<void> {
  await client.delete(SECRETS, { namespace, name: 'convoy-webhook-tls' }).catch(unlessGone);
}

/** @returns such as `3 Releases` for each kind of which objects exist that no installation has brought */
async function inUse(client: KubeClient, records: readonly InstallRecord[]): Promise<string[]> {
  const installed = new Set(
    records.flatMap(({ objects }) => objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`)),
  );
  const found = await Promise.all(
    USED.map(async (resource) => {
      const { items = [] } = (await client.listAll(resource, { metadataOnly: true }).catch(unlessGone)) ?? {};
      const { length } = items.filter(({ metadata }) => !installed.has(`${resource.kind}/${metadata.name}`));
      return length === 0 ? [] : [count(length, resource.kind)];
    }),
  );
  return found.flat();
}

function leftText(namespace: string, used: readonly string[]): string {
  const left = `\nConvoy is removed. The namespace ${namespace} stays: kubectl delete namespace ${namespace}\n`;
  if (used.length === 0) return left;
  return `${left}${used.join(', ')} and their objects stay, too, but nothing manages them. To remove them, install Convoy again and delete them.\n`;
}
