import { posix } from 'node:path';
import { idlePatches } from './idlePatches.ts';
import { problem } from '../../engine/objects/errors.ts';
import { textOf } from '../../engine/chart/chart.ts';
import type { Content } from '../../api/release.ts';
import type { FetchedBase, Files } from '../../engine/source/fetched.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import type { RemoteBase } from '../../engine/source/remoteBase.ts';
import { ProgramFailed } from '../../runtime/sandbox/program.ts';
import { OverBudget } from '../programs/budget.ts';
import { reasonOf, Scratch } from '../programs/scratch.ts';
import { treeOf } from '../read/tree.ts';
import type { Decryption } from '../sops/decryption.ts';
import { printing, refuseUrls } from './plugins.ts';
import { Stage } from './stage.ts';
import { endHelmLoop } from '../programs/helmLoop.ts';
import type { HelmSettings } from './inflate.ts';

/** A kustomization with the remote bases that are fetched so far, as plain data that can be sent to another process. */
export interface KustomizeStep {
  source: Files;
  content: Content;
  bases: readonly FetchedBase[];
}

export interface KustomizeCall {
  /** Absolute path of the program. */
  program: string;
  helm?: HelmSettings | undefined;
  decryption: Decryption;
  /** Changes a file before kustomize reads it. */
  prepare: (file: SourceFile) => SourceFile;
  signal: AbortSignal;
}

/** The remote bases that a kustomization names and lacks. What else is wrong is reported when it is built. @throws SourceError */
export async function missingBases({ source, content, bases }: KustomizeStep): Promise<RemoteBase[]> {
  return (await Stage.of(await treeOf(source), { content, bases, prepare: (file) => file })).missing;
}

/** Builds the kustomization at `content.path`. @throws RenderError, SourceError */
export async function kustomize(step: KustomizeStep, call: KustomizeCall): Promise<TextFile[]> {
  const output = await builtText(step, call);
  const warnings = await idlePatches(
    step.content,
    async (content) => (await builtText({ ...step, content }, call)).text,
  );
  return [{ ...output, ...(warnings.length > 0 && { warnings }) }];
}

/** Without the warnings, which take a second build. @throws RenderError, SourceError */
export async function builtText(
  { source, content, bases }: KustomizeStep,
  call: KustomizeCall,
): Promise<TextFile> {
  const { decryption, prepare } = call;
  const { path = '.' } = content;
  const stage = await Stage.of(await treeOf(source), { content, bases, prepare });
  stage.problems.throwIfAny();
  const files = [...stage.kustomizations];
  for (const file of await stage.files()) {
    try {
      // An application may decrypt the file in its ConfigMap itself.
      const mayStay = file.field === '' || file.field === 'configmapgenerator';
      const { content: plain, madeBy } = await decryption.of({ ...file, path: file.label }, { mayStay });
      const read = { path: file.label, content: plain };
      const final = madeBy === undefined && !file.isVerbatim ? prepare(read) : read;
      if (file.isPlugin) refuseUrls({ path: file.label, text: textOf(final) }, stage.problems);
      files.push({ path: file.path, content: final.content });
    } catch (error) {
      stage.problems.absorb(error);
    }
  }
  stage.problems.throwIfAny();
  const build = (all: readonly SourceFile[]): Promise<string> => run(all, { stage, path }, call);
  const text = await (stage.charts.length === 0
    ? build(files)
    : (await import('./inflate.ts')).buildWithCharts(stage.charts, { ...call, files, build }));
  return { path: `kustomize build ${path}`, text, madeBy: 'kustomize' };
}

async function run(
  files: readonly SourceFile[],
  { stage, path }: { stage: Stage; path: string },
  { program, signal }: KustomizeCall,
): Promise<string> {
  await endHelmLoop();
  const build = posix.basename(program) === 'kubectl' ? 'kustomize' : 'build';
  return await Scratch.use(files, async (scratch) => {
    try {
      // A folder can patch its configurations, so only its output shows what they name.
      for (const [folder, label] of stage.pluginFolders) {
        scratch.add('kustomization.yaml', printing(posix.join(posix.basename(scratch.source), folder)));
        refuseUrls(
          { path: label, text: await scratch.run(program, [build, scratch.at('..')], signal) },
          stage.problems,
        );
        stage.problems.throwIfAny();
      }
      return await scratch.run(program, [build, '--', scratch.at(posix.normalize(path))], signal);
    } catch (error) {
      if (!(error instanceof ProgramFailed)) throw error;
      if (error.limit !== undefined) throw new OverBudget(path, error.message, error.limit);
      // It quotes the literals of a generator, a line of its env file or a whole object, which may be those of a Secret.
      const why = withoutPatches(stage.named(reasonOf(error, scratch)))
        // An address in memory would make each retry a new error.
        .replace(/ &\{0x[\da-f]+ [^}]*\}/g, '')
        .replace(/literal sources \[.*/s, 'a literal is not KEY=VALUE, or repeats a key')
        .replace(
          /configmap (\S+) illegally repeats the key `(?![A-Z_]+`).*/s,
          'the generator $1 repeats a key, or has a value of several lines in an env file',
        )
        .replace(/map\[string\]interface \{\}\{"apiVersion".*/s, withoutValues)
        .replace(/line \[[\d ]*.*/s, 'a line is not valid UTF-8');
      const remedy = why.includes('external plugins disabled')
        ? 'Convoy runs no plugins: use content.type: helm, mutations, or content.decryption'
        : stage.isGenerated
          ? 'the folder has no kustomization, so all its YAML files are read: correct the file, or leave it out with spec.content.exclude'
          : 'correct the kustomization';
      throw problem(path, `kustomize failed: ${why}`, remedy);
    }
  });
}

/** Leaves out the text of inline patches. */
function withoutPatches(message: string): string {
  return message
    .replace(/ with config: ` (?:options:.*? )?(?:patch: |jsonOp: |paths:.*? - [|'"])(?:.* `(?=: )|.*)/s, '')
    .replace(/\[patch: ".*/s, '[an inline patch]')
    .replace(
      /(?<=PatchStrategicMergeTransformer: )evalsymlink failure.*/s,
      'an inline patch needs apiVersion, kind and metadata.name',
    )
    .replace(/(?<=can't be set at the same time).*/s, '');
}

/** @param dump an object in the syntax of Go, which may be cut off */
function withoutValues(dump: string): string {
  const [, kind = 'an', name = 'object'] =
    /"kind":"(\w+)", "metadata":.*?"name":"([\w.-]+)"/.exec(dump) ?? [];
  return `${kind} ${name} is not valid as JSON, as when a key is a number`;
}
