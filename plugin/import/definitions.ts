// Finds the files of the checkout that define an object of the other tool.
import { readFileSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { keyOf, keyString, type KubeObject } from '../../api/object.ts';
import { Git } from '../../client/base/git.ts';
import { saysTheSame } from '../../engine/import/definition.ts';
import type { Build, Foreign } from '../../engine/import/imported.ts';
import { isKustomizationFile } from '../../engine/render/kustomization.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { unlessFileError } from '../../runtime/files/errors.ts';
import { realPathOf } from './build.ts';
import { folderAt } from './folder/place.ts';
import { objectsIn } from './input.ts';
import { nameOf } from './whole.ts';

export interface Definition {
  /** As the repository has it. */
  object: KubeObject;
  /** Absolute paths. */
  files: readonly string[];
  /** The build, if no file has the object as it is. */
  computedBy?: Build;
  /** No file of its build has an object of its name. */
  isRenamed?: boolean;
  /** No build is known to make it, so an overlay may still change it. */
  isLoose?: boolean;
}

type ByName = Map<string, { file: string; object: KubeObject }[]>;

const CHANGES = /^(?:patches\w*|images|components|transformers|replacements|vars):/m;
const COPIES = /^(?:replacements|vars):/m;
const JSON_PATCH = /^\s*(?:- *op:|.*"op" *:)/m;

export function isExported({ object }: Pick<Foreign, 'object'>): boolean {
  return object.metadata.uid !== undefined;
}

/** Relative to its checkout, so that the current folder makes no difference. */
export function inCheckout(path: string): string {
  const { at, top = resolve('.') } = folderAt(path);
  return relative(top, at).split(sep).join('/') || '.';
}

export class Definitions {
  readonly #rendered: ReadonlyMap<string, Foreign>;
  /** The tracked files with objects of either tool; only for an export. */
  readonly #tracked: Build;
  readonly #texts = new Map<string, string>();
  readonly #realFiles = new Map<Build, string[]>();
  readonly #indexes = new Map<Build, ByName>();
  readonly #objects = new Map<string, KubeObject[]>();

  private constructor(rendered: readonly Foreign[], tracked: Build) {
    this.#rendered = new Map(rendered.map((one) => [keyString(keyOf(one.object)), one]));
    this.#tracked = tracked;
  }

  /** @param rendered the objects in the renders of the imported applications */
  static async of(
    input: readonly Foreign[],
    rendered: readonly Foreign[],
    env: NodeJS.ProcessEnv,
  ): Promise<Definitions> {
    const exported = input.find(isExported);
    const top = exported && (folderAt('.').top ?? folderAt(exported.file).top);
    const search = [
      'grep',
      '-lIz',
      '-e',
      'argoproj.io/',
      '-e',
      'fluxcd.io/',
      '--',
      '*.yaml',
      '*.yml',
      '*.json',
    ];
    const found =
      top === undefined ? undefined : await new Git(top, env).find(search).catch(unlessNoRepository);
    const files = (found ?? '').split('\0').flatMap((path) => (path === '' ? [] : join(top ?? '', path)));
    return new Definitions(rendered, { folder: top ?? '', files });
  }

  textOf(file: string): string {
    return this.#texts.getOrInsertComputed(
      file,
      () => unlessFileError(() => readFileSync(file, 'utf8')) ?? '',
    );
  }

  /** @returns several if it is an export, and files of different clusters have its name */
  of(one: Foreign): Definition[] {
    const { object, file, madeFrom } = isExported(one)
      ? (this.#rendered.get(keyString(keyOf(one.object))) ?? one)
      : one;
    if (madeFrom !== undefined) return [this.#inBuild(object, madeFrom)];
    if (!isExported(one)) return file === '' ? [] : [{ object, files: [realPathOf(resolve(file))] }];
    return this.#namesakes(object, this.#tracked)
      .filter(
        (other) =>
          (other.object.metadata.namespace ?? object.metadata.namespace) === object.metadata.namespace,
      )
      .map((other) => ({ object: other.object, files: [other.file], isLoose: true }));
  }

  #inBuild(object: KubeObject, build: Build): Definition {
    const files = this.#realFiles.getOrInsertComputed(build, () => build.files.map(realPathOf));
    if (build.isChart === true) return { object, files, computedBy: build };
    const namesakes = this.#namesakes(object, build);
    const whole = namesakes.filter((one) => saysTheSame(one.object['spec'], object['spec']));
    if (whole.length > 0)
      return { object, files: [...new Set(namesakes.map(({ file }) => realPathOf(file)))] };
    const kustomizations = files.filter((file) => isKustomizationFile(basename(file)));
    // A replacement can take its value from any file, and a renamed object can be in any.
    const isOpen = namesakes.length === 0 || kustomizations.some((file) => COPIES.test(this.textOf(file)));
    const shaping = files.filter((file) =>
      kustomizations.includes(file)
        ? CHANGES.test(this.textOf(file))
        : namesakes.some((one) => realPathOf(one.file) === file) || JSON_PATCH.test(this.textOf(file)),
    );
    return { object, files: isOpen ? files : shaping, computedBy: build, isRenamed: namesakes.length === 0 };
  }

  #namesakes(object: KubeObject, build: Build): { file: string; object: KubeObject }[] {
    const index = this.#indexes.getOrInsertComputed(build, () =>
      Map.groupBy(
        build.files.flatMap((file) => this.#objectsIn(file).map((one) => ({ file, object: one }))),
        (one) => nameOf(one.object),
      ),
    );
    return index.get(nameOf(object))?.filter((one) => !isExported(one)) ?? [];
  }

  #objectsIn(path: string): KubeObject[] {
    return this.#objects.getOrInsertComputed(path, () => objectsIn([{ path, text: this.textOf(path) }]));
  }
}

/** For `catch`: git is missing, or the folder is no repository, or that has no such commit. */
export function unlessNoRepository(error: unknown): undefined {
  if (!(error instanceof SourceError)) throw error;
}
