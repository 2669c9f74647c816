import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

export interface GivenChart {
  name: string;
  /** Its folder or archive. */
  path: string;
  valuesFile: string | undefined;
}

/** The charts in a folder, as `NAME/` or `NAME.tgz`, with the values in `NAME.values.yaml`. The folder may also be one chart. */
export function chartsIn(folder: string): GivenChart[] {
  const isChart = (path: string) => path.endsWith('.tgz') || existsSync(join(path, 'Chart.yaml'));
  const paths = isChart(folder) ? [folder] : readdirSync(folder).map((name) => join(folder, name));
  const charts = paths.filter(isChart).map((path) => {
    const valuesFile = `${path.replace(/\.tgz$/, '')}.values.yaml`;
    return {
      name: basename(path, '.tgz'),
      path,
      valuesFile: existsSync(valuesFile) ? valuesFile : undefined,
    };
  });
  if (charts.length === 0) throw new Error(`${folder} has no chart: put their folders or archives into it`);
  return charts;
}
