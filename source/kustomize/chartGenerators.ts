// A chart among `generators` becomes an entry of `helmCharts`, so that it is fetched and rendered in the same way.
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { isMap } from '../../engine/objects/value.ts';
import { CHART_GENERATOR, entryForGenerator } from '../../engine/render/helmCharts.ts';
import { entriesOf, folded, isInline, type Kustomization } from '../../engine/render/kustomization.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';

/**
 * @param read gives the text of a file that the kustomization names; undefined for a folder or a URL
 * @returns the same object if no generator is a chart @throws RenderError
 */
export async function withGeneratedCharts(
  kustomization: Kustomization,
  where: string,
  read: (name: string) => Promise<string | undefined>,
): Promise<Kustomization> {
  const charts: object[] = [];
  const generators: unknown[] = [];
  for (const listed of entriesOf(kustomization, 'generators')) {
    const text = typeof listed !== 'string' ? undefined : isInline(listed) ? listed : await read(listed);
    if (text?.includes(CHART_GENERATOR) !== true) {
      generators.push(listed);
      continue;
    }
    for (const { value } of parseYaml(text, `${where}: generators`)) {
      const entry = entryForGenerator(value);
      if (entry !== undefined) charts.push(entry);
      else if (isMap(value)) generators.push(jsonAsYaml(value));
    }
  }
  if (charts.length === 0) return kustomization;
  const others = Object.entries(kustomization).filter(
    ([field]) => !['generators', 'helmcharts'].includes(folded(field)),
  );
  return {
    ...Object.fromEntries(others),
    generators,
    helmCharts: [...entriesOf(kustomization, 'helmcharts'), ...charts],
  };
}
