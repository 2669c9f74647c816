import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { jsonObjectIn } from '../../api/json.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { Git } from '../../client/base/git.ts';
import { objectsAmong } from '../../engine/chart/output.ts';
import { objectsOf, partsOf } from '../../engine/installation/installation.ts';
import { unpruned } from '../../engine/installation/root.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import { documents } from '../print/documents.ts';
import { type Plan, without } from './plan.ts';
import { type InstallRecord, recordObject } from './record.ts';
import { shellWord } from '../../api/text.ts';

const HEADINGS = {
  'convoy.yaml':
    '# `kubectl convoy upgrade` writes this file again. Put your own changes into spec.mutations in root.yaml.\n',
  'root.yaml': '# The cluster follows this Release. You may edit it.\n',
} as const;
type Name = keyof typeof HEADINGS;

/** The two files of an installation in a checkout. */
export class GitFiles {
  /** Relative to the working directory. */
  readonly folder: string;
  #hasChanged = false;

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** @param path from the top of the repository. @throws CliProblem outside of a checkout */
  static async open({ url, path }: { url: string; path: string }, env: NodeJS.ProcessEnv): Promise<GitFiles> {
    const top = await new Git('.', env).run(['rev-parse', '--show-toplevel']).catch((cause: unknown) => {
      if (!(cause instanceof SourceError)) throw cause;
      throw new CliProblem('this installation is kept in Git, and the command does not run in a checkout', {
        why: [cause.message],
        hints: [`run it in a clone of ${url}`],
      });
    });
    return new GitFiles(relative('.', join(top.trim(), path, 'convoy')) || '.');
  }

  /** @returns undefined if there is no such file. @throws CliProblem, RenderError */
  async readPlan(): Promise<Plan | undefined> {
    const objects = await this.#read('convoy.yaml');
    if (objects === undefined) return undefined;
    const holder = objects.find(({ metadata }) => metadata.name === recordObject('').metadata.name);
    const record = jsonObjectIn(String(valueAt(holder, '/data/record'))) as InstallRecord | undefined;
    if (record?.git === undefined) throw this.#foreign('convoy.yaml');
    const others = without(objects, record.grants);
    return {
      record,
      parts: partsOf(others.filter((one) => one !== holder)),
      grants: without(objects, others),
    };
  }

  async readRoot(): Promise<Release | undefined> {
    const objects = await this.#read('root.yaml');
    if (objects !== undefined && objects[0]?.kind !== 'Release') throw this.#foreign('root.yaml');
    return objects?.[0] as Release | undefined;
  }

  async writePlan({ parts, grants, record }: Plan): Promise<void> {
    await this.#write(
      'convoy.yaml',
      [...objectsOf(parts), ...grants, recordObject(record.settings.namespace, record)].map(unpruned),
    );
  }

  async writeRoot(root: Release): Promise<void> {
    await this.#write('root.yaml', [root]);
  }

  /** What the user has to do with them. @param afterPush further lines, if a file has changed */
  async advice(subject: string, afterPush: readonly string[]): Promise<string[]> {
    if (!this.#hasChanged) return [`No file in ${this.folder} was changed.`];
    const listing = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']
      .map((name) => join(this.folder, '..', name))
      .find(existsSync);
    const isUnlisted =
      listing !== undefined && !(await readFile(listing, 'utf8')).includes('convoy/root.yaml');
    const paths = [this.folder, ...(isUnlisted ? [listing] : [])].map(shellWord);
    return [
      ...(isUnlisted ? [`Add convoy/convoy.yaml and convoy/root.yaml to the resources of ${listing}.`] : []),
      'Nothing was pushed. Commit the files:',
      `  git add ${paths.join(' ')} && git commit -m ${shellWord(subject)} && git push`,
      ...afterPush,
    ];
  }

  async #read(name: Name): Promise<KubeObject[] | undefined> {
    const file = join(this.folder, name);
    return existsSync(file)
      ? objectsAmong(parseYaml(manifestText(await readFile(file)), file).map(({ value }) => value))
      : undefined;
  }

  async #write(name: Name, objects: readonly KubeObject[]): Promise<void> {
    const [file, text] = [join(this.folder, name), HEADINGS[name] + (await documents(objects))];
    if (existsSync(file) && (await readFile(file, 'utf8')) === text) return;
    await mkdir(this.folder, { recursive: true });
    await writeFile(file, text);
    this.#hasChanged = true;
  }

  #foreign(name: Name): CliProblem {
    return new CliProblem(
      `${join(this.folder, name)} is not as this command has written it, so nothing was changed`,
      {
        hints: ['restore it from Git, move it away, or use another --path'],
      },
    );
  }
}
