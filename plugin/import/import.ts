import { validate } from '../../api/validation/validate.ts';
import { importHelm } from '../../engine/import/helm.ts';
import { Fields } from '../../engine/import/fields.ts';
import { importAll } from '../../engine/import/importAll.ts';
import type { Foreign, Imported } from '../../engine/import/imported.ts';
import { readRecord } from '../../engine/render/helmRecord.ts';
import { latestRecord } from '../../source/chart/helmRecords.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { CliProblem, usageProblem } from '../cli/problem.ts';
import { readFiles } from '../offline/readFiles.ts';
import { count } from '../page/page.ts';
import { withSession } from '../session/session.ts';
import { printable } from '../text/text.ts';
import { typeAt, withContent } from './checkout.ts';
import { inNamespaces, objectsIn } from './input.ts';
import { followed } from './follow.ts';
import { isA } from '../offline/diskTree.ts';
import { importText, lossesOf, needsEdit, originOf } from './output.ts';

/**
 * `import -f FILE…` and `import helm/NAME`: prints Releases for the applications of other tools, and changes nothing.
 * @returns 1 if there is no Release, or with `--strict` if a field is not carried over
 */
export const importCommand: Command = async (call) => {
  const { flags, name, io } = call;
  if ((name === undefined) === (flags.filenames.length === 0) || name?.startsWith('helm/') === false)
    throw usageProblem(
      'nothing to import',
      'pass either files with -f, or an installed Helm release as helm/NAME',
    );
  const warn = (text: string): void => {
    io.stderr.write(`Warning: ${printable(text)}\n`);
  };
  const all: Imported[] = [];
  for (const one of name === undefined
    ? await fromFiles(call, warn)
    : [await fromHelm(call, name.slice('helm/'.length))])
    all.push(await checked(one));
  io.stdout.write(await importText(all));
  for (const one of all) for (const loss of lossesOf(one)) warn(`${originOf(one)}: ${loss}`);
  const made = all.filter(({ release }) => release !== undefined);
  const edited = made.filter(needsEdit).length;
  io.stderr.write(
    `${count(made.length, 'Release')}: ${made.length - edited} ready, ${edited} to edit; ${all.length - made.length} not imported\n`,
  );
  return made.length === 0 || (flags.strict && all.some((one) => lossesOf(one).length > 0)) ? 1 : 0;
};

async function fromFiles({ flags, io }: Invocation, warn: (text: string) => void): Promise<Imported[]> {
  const found: Foreign[] = [];
  const given = flags.variables === undefined ? {} : await variablesIn(flags.variables, io.stdin, warn);
  for (const name of flags.filenames) {
    const files = await readFiles([name], io.stdin);
    const read = files.flatMap((file) =>
      objectsIn([file], warn).map((object) => ({ object, file: name === '-' ? '' : file.path })),
    );
    const written = inNamespaces(read, flags.namespace);
    for (const one of name !== '-' && isA('folder', name)
      ? await followed({ folder: name, written, given, warn })
      : written)
      found.push(one);
  }
  const imported = importAll({ all: inNamespaces(found, flags.namespace), repository: flags.repo, typeAt });
  if (imported.length > 0) return imported;
  throw new CliProblem('the input has nothing to import', {
    why: ['it has no Application or ApplicationSet of Argo CD, and no Kustomization or HelmRelease of Flux'],
    hints: ['for example: kubectl get applications.argoproj.io -A -o yaml | kubectl convoy import -f -'],
  });
}

/** The data of ConfigMaps. Secrets are not read, because their values would be printed. */
async function variablesIn(
  name: string,
  stdin: Invocation['io']['stdin'],
  warn: (text: string) => void,
): Promise<Record<string, string>> {
  const maps = objectsIn(await readFiles([name], stdin), warn).filter(({ kind }) => kind === 'ConfigMap');
  if (maps.length === 0)
    throw usageProblem(
      `--variables: ${name} has no ConfigMap`,
      'save one with: kubectl get configmap NAME -n flux-system -o yaml',
    );
  return Object.fromEntries(
    maps.flatMap((map) => Object.entries(Fields.of(map, '', []).textMap('data') ?? {})),
  );
}

async function fromHelm({ flags, io }: Invocation, name: string): Promise<Imported> {
  const { repo: repository, showSecrets: showsSecrets } = flags;
  if (!/^[a-z\d][a-z\d.-]*$/.test(name))
    throw usageProblem(`${JSON.stringify(name)} is not the name of a Helm release`, 'see: helm list');
  if (repository === undefined)
    throw usageProblem(
      'Helm does not record where a chart is from',
      'add --repo with the address for `helm repo add`, or oci://REGISTRY/FOLDER',
    );
  return await withSession(flags, io.env, async ({ client, namespace }) => {
    const record = await latestRecord(client, { name, namespace });
    const recorded = record && readRecord(record.data);
    if (record !== undefined && recorded !== undefined)
      return importHelm({ name, namespace, record, recorded, repository, showsSecrets });
    throw new CliProblem(`Helm has no readable record of a release ${name} in ${namespace}`, {
      hints: ['to see the releases and their state: helm list -A'],
    });
  });
}

/** Adds what the content and the schema say about a Release. */
async function checked(one: Imported): Promise<Imported> {
  const problems = one.release === undefined ? [] : await validate(one.release);
  if (problems.length === 0) return await withContent(one);
  return {
    ...one,
    findings: [
      ...one.findings,
      ...problems.map(({ path, message }) => ({
        field: `${path} of the Release`,
        fate: 'edit' as const,
        why: message,
      })),
    ],
  };
}
