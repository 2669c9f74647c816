import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { PREFIX } from '../../../api/annotations.ts';
import type { GlobalHealthRuleSet } from '../../../api/healthRules.ts';
import type { KubeObject } from '../../../api/object.ts';
import { toObjects } from '../../../engine/render/toObjects.ts';
import { parseYaml } from '../../../engine/yaml/yaml.ts';

const FOLDER = join(import.meta.dirname, '../../../manifests/health');
const CASES = join(import.meta.dirname, '../../fixtures/health');

/** Operators that belong together: their rule sets in manifests/health, if they need any, and their test cases. */
export interface Family {
  name: string;
  sets: GlobalHealthRuleSet[];
  cases: HealthCase[];
}

/** A sample object and the expected result of the health rules. */
export interface HealthCase {
  file: string;
  name: string;
  state: string;
  /** Expected part of the message; '' for any. */
  message: string;
  object: KubeObject;
}

/** Loads all rule sets and test cases of manifests/health. */
export function loadFamilies(): Family[] {
  const files = globSync('*.yaml', { cwd: FOLDER }).map((file) => basename(file, '.yaml'));
  const folders = globSync('*/*.yaml', { cwd: CASES }).map((file) => basename(dirname(file)));
  return [...new Set([...files, ...folders])].toSorted().map((name) => ({
    name,
    sets: files.includes(name) ? (objectsOf(join(FOLDER, `${name}.yaml`)) as GlobalHealthRuleSet[]) : [],
    cases: casesOf(name),
  }));
}

function casesOf(family: string): HealthCase[] {
  return globSync(join(CASES, family, '*.yaml')).flatMap((file) =>
    objectsOf(file).map((object) => readCase(file, object)),
  );
}

function readCase(file: string, object: KubeObject): HealthCase {
  const annotation = (name: string): string => object.metadata.annotations?.[`${PREFIX}test-${name}`] ?? '';
  return {
    file: basename(file),
    name: annotation('case'),
    state: annotation('state'),
    message: annotation('message'),
    object,
  };
}

function objectsOf(file: string): KubeObject[] {
  const text = readFileSync(file, 'utf8');
  return toObjects(parseYaml(text, file), file).map(({ object }) => object);
}
