import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import packageJson from '../../package.json' with { type: 'json' };
import type { DebianPackage } from './debian.ts';
import { type Architecture, ARCHITECTURES } from './architecture.ts';

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, '..', '..');

interface LockedPackage {
  version?: string;
  license?: string;
  dependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
  peerDependencies?: Record<string, string>;
}

interface Component {
  /** Package URL (https://github.com/package-url/purl-spec). */
  purl: string;
  name: string;
  version: string;
  license?: string | undefined;
}

/** Returns what the image contains, as an SPDX document. */
export async function softwareBill(
  debian: readonly DebianPackage[],
  goPrograms: readonly string[],
  architecture: Architecture = 'amd64',
): Promise<string> {
  const { name, version, license } = packageJson;
  const components: Component[] = [
    { name, version, license, purl: `pkg:generic/${name}@${version}` },
    ...debian.map((one) => ({
      ...one,
      purl: `pkg:deb/debian/${one.name}@${encodeURIComponent(one.version)}`,
    })),
    ...(await npmPackages(ARCHITECTURES[architecture].node)),
    ...(await Promise.all(goPrograms.map(goModules))).flat(),
  ];
  const unique = [...new Map(components.map((one) => [one.purl, one])).values()];
  const packages = unique.map((one, index) => ({
    SPDXID: `SPDXRef-${index}`,
    name: one.name,
    versionInfo: one.version,
    downloadLocation: 'NOASSERTION',
    licenseDeclared: one.license ?? 'NOASSERTION',
    externalRefs: [
      { referenceCategory: 'PACKAGE-MANAGER', referenceType: 'purl', referenceLocator: one.purl },
    ],
  }));
  const document = {
    spdxVersion: 'SPDX-2.3',
    dataLicense: 'CC0-1.0',
    SPDXID: 'SPDXRef-DOCUMENT',
    name: `${name}-${version}`,
    documentNamespace: `https://convoy.kumodo.io/sbom/${version}`,
    // The same content always has the same bill.
    creationInfo: { created: '1970-01-01T00:00:00Z', creators: [`Tool: ${name}-${version}`] },
    packages,
    relationships: packages.map(({ SPDXID }) => ({
      spdxElementId: 'SPDXRef-DOCUMENT',
      relationshipType: 'DESCRIBES',
      relatedSpdxElement: SPDXID,
    })),
  };
  return `${JSON.stringify(document, null, 1)}\n`;
}

/** The packages that the bundled programs may contain, and Node. */
async function npmPackages(node: string): Promise<Component[]> {
  const { packages } = JSON.parse(await readFile(join(ROOT, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, LockedPackage>;
  };
  const shipped = new Set([...packageJson.shippedPackages, node].map((name) => `node_modules/${name}`));
  // The loop also visits what it adds.
  for (const path of shipped) {
    const { dependencies, optionalDependencies, peerDependencies } = packages[path] ?? {};
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies })) {
      const found = placesOf(name, path).find((place) => place in packages);
      if (found !== undefined) shipped.add(found);
    }
  }
  return Object.entries(packages).flatMap(([path, { version = '', license }]) => {
    const name = path.split('node_modules/').at(-1) ?? '';
    const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
    return shipped.has(path) ? [{ name, version, purl, ...(license === undefined ? {} : { license }) }] : [];
  });
}

/** Where Node looks for a package that the one at this path imports, nearest first. */
function placesOf(name: string, importer: string): string[] {
  const parent = importer.lastIndexOf('/node_modules/');
  const further = parent < 0 ? [`node_modules/${name}`] : placesOf(name, importer.slice(0, parent));
  return [`${importer}/node_modules/${name}`, ...further];
}

async function goModules(program: string): Promise<Component[]> {
  const { stdout } = await run('go', ['version', '-m', program]);
  return [...stdout.matchAll(/^\t(?:mod|dep)\t(\S+)\t(v\S+)/gm)].map(([, name = '', version = '']) => ({
    name,
    version,
    purl: `pkg:golang/${name}@${version}`,
  }));
}
