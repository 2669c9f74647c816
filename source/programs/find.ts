import { existsSync } from 'node:fs';
import { access, constants } from 'node:fs/promises';
import { delimiter, isAbsolute, join } from 'node:path';
import { problem, type RenderError } from '../../engine/objects/errors.ts';

/** A program that renders sources, which is also the name of its content type. */
export type ProgramName = 'kustomize' | 'helm';

/** @returns the absolute path of a program on the PATH; undefined if it is not installed */
export async function findProgram(
  name: ProgramName | 'kubectl' | 'sops',
  path: string = process.env['PATH'] ?? '',
): Promise<string | undefined> {
  for (const folder of path.split(delimiter).filter(isAbsolute)) {
    const file = join(folder, name);
    if (!existsSync(file)) continue;
    const isFound = await access(file, constants.X_OK).then(
      () => true,
      () => false,
    );
    if (isFound) return file;
  }
  return undefined;
}

const GUIDES: Readonly<Record<ProgramName, string>> = {
  helm: 'https://helm.sh/docs/intro/install/',
  kustomize: 'https://kubectl.docs.kubernetes.io/installation/kustomize/',
};

/** The error for a program that is not installed. */
export function missingProgram(name: ProgramName): RenderError {
  return problem(
    `spec.content.type ${name}`,
    `the program ${name} is not on the PATH`,
    `install it, as ${GUIDES[name]} describes`,
  );
}
