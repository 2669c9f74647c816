import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import {
  type Dashboard,
  type Panel,
  QueryVariableBuilder,
  VariableRefresh,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder as TableBuilder } from '@grafana/grafana-foundation-sdk/table';
import { COLUMNS, dashboardOf, fact, HEIGHT, overTime, row, SOURCE } from './panels.ts';

const HALF = COLUMNS / 2;
const CHOSEN = 'namespace=~"$namespace"';

/** Without the labels of the pod that serves it. */
const notReady = (selector = ''): string =>
  `max by (namespace, release, state, reason) (convoy_release_not_ready{${CHOSEN}${selector}})`;

function list(title: string, expr: string, none: string): Builder<Panel> {
  return new TableBuilder()
    .title(title)
    .datasource(SOURCE)
    .withTarget(row(expr))
    .withTransformation({ id: 'organize', options: { excludeByName: { Time: true, Value: true } } })
    .noValue(none)
    .height(HEIGHT)
    .span(COLUMNS);
}

function rate(title: string, metric: string, label: string): Builder<Panel> {
  return overTime(title, `sum by (${label}) (increase(${metric}[$__rate_interval]))`, `{{${label}}}`, HALF);
}

/** The Grafana dashboard for all Releases and sets (docs/operation/monitoring.md, "Alerts"). */
export function releaseDashboard(): Dashboard {
  const namespace = new QueryVariableBuilder('namespace')
    .datasource(SOURCE)
    .query(
      'label_values({__name__=~"convoy_release_not_ready|convoy_release_held|convoy_set_ready"}, namespace)',
    )
    .includeAll(true)
    .allValue('.*')
    .refresh(VariableRefresh.OnTimeRangeChanged);
  const inState = (title: string, states: string): Builder<Panel> =>
    fact(title, `count(${notReady(`, state=~"${states}"`)}) or vector(0)`);
  const duration =
    'histogram_quantile(0.95, sum by (le) (rate(convoy_reconcile_duration_seconds_bucket[$__rate_interval])))';
  return dashboardOf(
    'Release',
    [namespace],
    [
      [
        'Now',
        [
          fact('All Releases', 'sum(convoy_releases)'),
          inState('Failed or degraded', 'Failed|Degraded'),
          inState('Rolled back', 'RolledBack'),
          inState('Waiting or updating', 'Waiting|Updating'),
          list('Releases that are not ready', notReady(), 'All are ready'),
          list(
            'Releases that wait for a window or for signals',
            `max by (namespace, release, by) (convoy_release_held{${CHOSEN}})`,
            'None waits',
          ),
          list(
            'Sets that are not ready',
            `max by (namespace, set, reason) (convoy_set_ready{${CHOSEN}}) == 0`,
            'All are ready',
          ),
        ],
      ],
      [
        'Over time',
        [
          overTime('Releases that are not ready', `count by (state) (${notReady()})`, '{{state}}', HALF),
          rate('Rollouts', 'convoy_rollouts_total', 'outcome'),
        ],
      ],
      [
        'Controller',
        [
          rate('Reconciles', 'convoy_reconciles_total', 'result'),
          overTime('Duration of a reconcile', duration, '95th percentile', HALF).unit('s'),
        ],
      ],
    ],
  );
}
