import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import {
  BigValueColorMode,
  BigValueGraphMode,
  BigValueTextMode,
  ReduceDataOptionsBuilder,
} from '@grafana/grafana-foundation-sdk/common';
import {
  type Dashboard,
  DashboardBuilder,
  DatasourceVariableBuilder,
  type Panel,
  type QueryVariableBuilder,
  RowBuilder,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { DataqueryBuilder, PromQueryFormat } from '@grafana/grafana-foundation-sdk/prometheus';
import { PanelBuilder as StatBuilder } from '@grafana/grafana-foundation-sdk/stat';
import { PanelBuilder as TimeSeriesBuilder } from '@grafana/grafana-foundation-sdk/timeseries';

export const SOURCE = { type: 'prometheus', uid: '$datasource' };
export const HEIGHT = 7;
export const COLUMNS = 24;

function now(expr: string, legend = ''): DataqueryBuilder {
  return new DataqueryBuilder().expr(expr).legendFormat(legend).instant();
}

export function row(expr: string): DataqueryBuilder {
  return new DataqueryBuilder().expr(expr).instant().format(PromQueryFormat.Table);
}

/** One large text or number. @param legend shows the labels in place of the value */
export function fact(
  title: string,
  expr: string,
  { legend = '', unit = 'short', width = 6 } = {},
): Builder<Panel> {
  return new StatBuilder()
    .title(title)
    .datasource(SOURCE)
    .withTarget(now(expr, legend))
    .textMode(legend === '' ? BigValueTextMode.Value : BigValueTextMode.Name)
    .colorMode(BigValueColorMode.None)
    .graphMode(BigValueGraphMode.None)
    .reduceOptions(new ReduceDataOptionsBuilder().calcs(['lastNotNull']))
    .unit(unit)
    .noValue('–')
    .height(4)
    .span(width);
}

export function overTime(title: string, expr: string, legend: string, width: number): TimeSeriesBuilder {
  return new TimeSeriesBuilder()
    .title(title)
    .datasource(SOURCE)
    .withTarget(new DataqueryBuilder().expr(expr).legendFormat(legend).range())
    .min(0)
    .height(HEIGHT)
    .span(width);
}

/** A dashboard with a row for each group of panels. */
export function dashboardOf(
  name: string,
  variables: readonly QueryVariableBuilder[],
  panels: readonly (readonly [string, readonly Builder<Panel>[]])[],
): Dashboard {
  const builder = new DashboardBuilder(`Convoy ${name}`)
    .uid(`convoy-${name.toLowerCase()}`)
    .tags(['convoy'])
    .refresh('30s')
    .time({ from: 'now-3h', to: 'now' })
    .timezone('browser')
    .withVariable(new DatasourceVariableBuilder('datasource').type('prometheus'));
  for (const variable of variables) builder.withVariable(variable);
  for (const [title, group] of panels) {
    builder.withRow(new RowBuilder(title));
    for (const panel of group) builder.withPanel(panel);
  }
  return builder.build();
}
