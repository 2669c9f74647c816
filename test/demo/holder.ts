import { cp, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { IMAGE_FOLDER } from '../../tools/image/build.ts';
import { folderOf } from '../../tools/programs/go.ts';
import { Watchdog } from '../controlplane/watchdog.ts';
import { defaultBinaries, ensureBinariesWithConda } from '../controlplane/conda.ts';
import { startControlPlane } from '../controlplane/controlPlane.ts';
import type { ControlPlane } from '../controlplane/controlPlane.ts';
import { Kubelet } from '../kubelet/kubelet.ts';
import { Processes } from '../kubelet/processes.ts';
import type { Answer, Request } from './messages.ts';

// Runs the cluster of the demo in a separate process, so that it can outlive the demo (KEEP=1). Otherwise it
// stops everything when the demo ends for any reason.

const folder = process.argv[2] ?? '';
/** Only make passes this flag, so the tests of the demo run on the programs of the suite. */
const mayUseConda = process.argv.includes('--conda');
let plane: ControlPlane | undefined;
let kubelet: Kubelet | undefined;
let isKept = false;
let isEnding = false;

await mkdir(folder, { recursive: true });
const watchdog = new Watchdog(folder);

function answer(message: Answer): void {
  if (process.connected) process.send?.(message);
}

function fail(error: unknown): void {
  if (!isEnding) answer({ type: 'failed', message: error instanceof Error ? error.message : String(error) });
}

async function startKubernetes(): Promise<void> {
  const say = (line: string): void => answer({ type: 'say', line });
  const print = (line: string): void => answer({ type: 'print', line });
  const binaries = await (mayUseConda ? ensureBinariesWithConda({ say, print }) : defaultBinaries(say));
  plane = await startControlPlane({ podsOf: 'convoy-system', binaries });
  // A copy, because a later `make build` replaces the files that running programs still have to load.
  const bundles = join(plane.dir, 'image');
  await cp(IMAGE_FOLDER, bundles, { recursive: true });
  kubelet = await Kubelet.start(plane, new Processes(plane, { bundles, tools: await toolFolders(print) }));
  const { kubeconfigPath: kubeconfig, binDir, url } = plane;
  answer({ type: 'kubernetes', kubeconfig, binDir, url });
}

/** Where `make tools` puts helm and kustomize. Only Go can tell, and the demo itself needs neither. */
async function toolFolders(print: (line: string) => void): Promise<string[]> {
  try {
    return [await folderOf('render')];
  } catch (error) {
    console.error(error);
    print(
      'without a working Go, the controller takes helm and kustomize from your PATH if a Release needs them',
    );
    return [];
  }
}

async function end(): Promise<void> {
  if (isEnding) return;
  isEnding = true;
  if (plane === undefined) endGroup();
  await kubelet?.stop();
  await watchdog.finish();
  await plane?.abandon();
  process.exit(0);
}

/** Stops this process and a running build; watchdogs stop everything else. */
function endGroup(): void {
  process.removeAllListeners('SIGTERM');
  process.kill(-process.pid, 'SIGTERM');
}

const HANDLERS: Readonly<Record<Request, () => void>> = {
  startKubernetes: () => void startKubernetes().catch(fail),
  keep: () => void (isKept = true),
  stop: () => void end(),
};

process.on('message', (request: Request) => HANDLERS[request]());
process.on('disconnect', () => {
  if (!isKept) void end();
});
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void end());
// Keeps the process alive after the demo has disconnected.
setInterval(() => undefined, 2 ** 30);
