// The `prepare` script of package.json: builds the plugin for `npm pack`, and for an installation from a git URL or a folder.
// It is JavaScript without dependencies, because it starts on the user's Node, in a clone that may have no packages.
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  unlinkSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = realpathSync(join(dirname(fileURLToPath(import.meta.url)), '..', '..'));
const NODE = join(ROOT, 'node_modules', '.bin', 'node');
/** The commands of npm that need the plugin when they are run in the checkout itself. */
const PACKING = ['pack', 'publish', 'link', 'run', 'run-script'];

const { env } = process;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global';
const isInCheckout = !isGlobal && realpathSync(env.npm_config_local_prefix ?? ROOT) === ROOT;
/** For a git URL, npm starts a second npm to install packages in the clone. After that, it runs this script itself. */
const isSecondNpm = env._PACOTE_NO_PREPARE_ !== undefined;

linkNode();
if (isSecondNpm) {
  if (isGlobal) removeGlobalLink();
} else if (!isInCheckout || PACKING.includes(env.npm_command)) {
  if (!existsSync(NODE)) installPackages();
  run(NODE, [join(ROOT, 'tools', 'plugin', 'build.ts')]);
}

/** npm 10 removes the commands of optional packages for other platforms, and with them the link to the right Node. */
function linkNode() {
  if (existsSync(NODE)) return;
  const { optionalDependencies } = JSON.parse(
    readFileSync(join(ROOT, 'tools', 'node', 'package.json'), 'utf8'),
  );
  const installed = Object.keys(optionalDependencies)
    .map((name) => join('..', name, 'bin', 'node'))
    .find((path) => existsSync(join(dirname(NODE), path)));
  if (installed === undefined) return;
  mkdirSync(dirname(NODE), { recursive: true });
  rmSync(NODE, { force: true });
  symlinkSync(installed, NODE);
}

/**
 * The second npm inherits `--global`. So it installs no packages, and replaces the empty folder that the first npm has made
 * with a link to the clone. The plugin would be unpacked through that link, and deleted with the clone.
 */
function removeGlobalLink() {
  const folder = join(env.npm_config_global_prefix, 'lib', 'node_modules', env.npm_package_name);
  if (!lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink() || realpathSync(folder) !== ROOT)
    return;
  unlinkSync(folder);
  mkdirSync(folder);
}

function installPackages() {
  // These override what the environment has inherited from the command of the user.
  const settings = ['--global=false', '--location=project', `--prefix=${ROOT}`, '--dry-run=false'];
  const packages = ['--include=dev', '--include=optional', '--install-links=false', '--ignore-scripts'];
  // npm rejects this setting of the user's command in a project.
  delete env.npm_config_allow_scripts;
  run(process.execPath, [env.npm_execpath, 'ci', ...settings, ...packages, '--loglevel=error']);
  linkNode();
  if (existsSync(NODE)) return;
  console.error(
    `Convoy cannot be built on ${process.platform} on ${process.arch}, because npm has installed no Node 26 for it. ` +
      'Run `npm pack` on Linux or macOS, on x64 or arm64, and install the tarball.',
  );
  process.exit(1);
}

/** All output goes to stderr, because scripts read the name of the tarball from the stdout of `npm pack`. */
function run(program, args) {
  const { status, error } = spawnSync(program, args, { cwd: ROOT, stdio: ['ignore', 2, 2] });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}
