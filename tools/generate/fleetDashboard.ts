import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import { StackingConfigBuilder, StackingMode } from '@grafana/grafana-foundation-sdk/common';
import {
  type Dashboard,
  type Panel,
  QueryVariableBuilder,
  VariableRefresh,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder as TableBuilder } from '@grafana/grafana-foundation-sdk/table';
import { COLUMNS, dashboardOf, fact, HEIGHT, overTime, row, SOURCE } from './panels.ts';

/** The metric of the chosen Fleet, without the labels of the pod that serves it: another one may have taken over. */
function ofFleet(metric: string, labels: readonly string[] = [], selector = ''): string {
  return `max by (${labels.join(', ')}) (convoy_fleet_${metric}{namespace="$namespace", fleet="$fleet"${selector}})`;
}

const hidden = { Time: true };

function pauseReason(): Builder<Panel> {
  return new TableBuilder()
    .title('Why it is paused')
    .description('The member and the signal that stopped the rollout.')
    .datasource(SOURCE)
    .withTarget(row(ofFleet('pause_info', ['wave', 'member', 'region', 'signal'])))
    .withTransformation({ id: 'organize', options: { excludeByName: { ...hidden, Value: true } } })
    .noValue('It is not paused')
    .height(4)
    .span(COLUMNS);
}

function waves(): Builder<Panel> {
  return new TableBuilder()
    .title('Members of each wave')
    .datasource(SOURCE)
    .withTarget(row(ofFleet('wave_members', ['wave', 'state'])))
    .withTransformation({
      id: 'groupingToMatrix',
      options: { rowField: 'wave', columnField: 'state', valueField: 'Value' },
    })
    .height(HEIGHT)
    .span(COLUMNS / 2);
}

function failingMembers(): Builder<Panel> {
  const labels = ['member', 'region', 'signal'];
  return new TableBuilder()
    .title('Members that fail the gate')
    .description('The 20 worst, with the value of the signal now and before the update.')
    .datasource(SOURCE)
    .withTarget(row(ofFleet('failing_value', labels)).refId('now'))
    .withTarget(row(ofFleet('failing_baseline', labels)).refId('before'))
    .withTransformation({ id: 'merge', options: {} })
    .withTransformation({
      id: 'organize',
      options: { excludeByName: hidden, renameByName: { 'Value #now': 'now', 'Value #before': 'before' } },
    })
    .noValue('All pass')
    .height(HEIGHT)
    .span(COLUMNS);
}

const REPORTS = {
  outboxDepth: 'Messages in the outbox',
  fdWaitTimeouts: 'Waits for a file descriptor',
  peerConnectionFailures: 'Failed connections to peers',
  memoryPressure: 'Memory pressure (2 is critical)',
};

function reports(): Builder<Panel>[] {
  return Object.entries(REPORTS).map(([field, title]) =>
    overTime(
      title,
      `topk(20, ${ofFleet('report', ['member'], `, field="${field}"`)})`,
      '{{member}}',
      COLUMNS / 4,
    ).description('Needs the controller to run with --fleet-member-metrics.'),
  );
}

function variable(name: 'namespace' | 'fleet', selector: string): QueryVariableBuilder {
  return new QueryVariableBuilder(name)
    .datasource(SOURCE)
    .query(`label_values(convoy_fleet_last_tick_timestamp_seconds${selector}, ${name})`)
    .refresh(VariableRefresh.OnTimeRangeChanged);
}

/** The Grafana dashboard for one Fleet, which explains a paused rollout without a shell (docs/operation/monitoring.md, "Alerts"). */
export function fleetDashboard(): Dashboard {
  const info = ofFleet('rollout_info', ['state', 'version', 'source_version', 'mode']);
  const panels: [string, Builder<Panel>[]][] = [
    [
      'Rollout',
      [
        fact('State', info, { legend: '{{state}}' }),
        fact('Version', info, { legend: '{{source_version}} → {{version}}' }),
        fact('Wave', ofFleet('wave'), { width: 3 }),
        fact('Its age', ofFleet('wave_age_seconds'), { unit: 's', width: 3 }),
        fact('The gate has held for', `time() - (${ofFleet('healthy_since_timestamp_seconds')} > 0)`, {
          unit: 's',
        }),
        pauseReason(),
      ],
    ],
    [
      'Progress',
      [
        overTime('Members per version', ofFleet('members', ['version']), '{{version}}', COLUMNS / 2)
          .fillOpacity(60)
          .stacking(new StackingConfigBuilder().mode(StackingMode.Normal)),
        waves(),
        overTime('Updated members at the gate', ofFleet('gate_members', ['verdict']), '{{verdict}}', COLUMNS),
        failingMembers(),
      ],
    ],
    ['Reports of members', reports()],
    [
      'Controller',
      [
        overTime(
          'Decisions of people',
          'sum by (verb, result) (increase(convoy_fleet_actions_total[$__rate_interval]))',
          '{{verb}} {{result}}',
          COLUMNS / 2,
        ),
        overTime(
          'Time since the Fleet was last looked at',
          `time() - ${ofFleet('last_tick_timestamp_seconds')}`,
          'seconds',
          COLUMNS / 2,
        ).unit('s'),
      ],
    ],
  ];
  return dashboardOf(
    'Fleet',
    [variable('namespace', ''), variable('fleet', '{namespace="$namespace"}')],
    panels,
  );
}
