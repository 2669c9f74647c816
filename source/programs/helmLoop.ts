import { existsSync } from 'node:fs';
import { Resident } from '../../runtime/sandbox/resident.ts';
import { isShared } from './budget.ts';
import type { Scratch } from './scratch.ts';

/** After so much output (characters), it holds memory that the parser needs. */
const LARGE = 512 * 1024;

/** The one of this process, which runs one job at a time. */
let loop: { file: string; resident: Resident } | undefined;

/**
 * Runs helm. Its start takes seven times as long as the render of a small chart, so the controller gives those to `helm-loop` if that is
 * beside helm (docs/operation/controller.md, "Size"). Only helm itself can exceed a limit.
 * @throws ProgramFailed
 */
export async function runHelm(
  scratch: Scratch,
  { program, signal }: { program: string; signal: AbortSignal },
  args: readonly string[],
): Promise<string> {
  const file = `${program}-loop`;
  if (isShared() && scratch.isSmall && existsSync(file)) {
    signal.throwIfAborted();
    if (loop?.file !== file || loop.resident.isOver) {
      await endHelmLoop();
      loop = { file, resident: new Resident(scratch.resident(file), signal) };
    }
    const output = await loop.resident.run(args, scratch.source);
    if (output !== undefined && output.length > LARGE) await endHelmLoop();
    if (output !== undefined) return output;
  }
  await endHelmLoop();
  return await scratch.run(program, args, signal);
}

/** Call it before another program starts: the memory of a sandbox is planned for one. */
export async function endHelmLoop(): Promise<void> {
  await loop?.resident.end();
}
