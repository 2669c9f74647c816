import type { FleetAction } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { type Signal, signalsOf } from '../../engine/fleet/evidence/signals.ts';
import type { ApiResource } from '../../kube/resource.ts';
import type { Command } from '../cli/command.ts';
import { textOf } from '../../client/lines/text.ts';
import { isDataOutput, objectsText } from '../cli/printObjects.ts';
import { printResult } from '../page/print.ts';
import { type Column, table } from '../page/table.ts';
import { getNamed } from '../../client/session/get.ts';
import { withSession } from '../../client/session/session.ts';
import { span } from '../../client/text/span.ts';
import { usedSignals } from './statusPage.ts';
import { ageOf } from '../../client/text/text.ts';
import { stateCell } from './table.ts';
import { verbText, newestFirst } from '../../client/lines/fleetActions.ts';

type Row = KubeObject & { spec: { fleet: string } };

/** Creates a command that lists the objects of one Fleet, the newest first. */
function listOf<T extends Row>(resource: ApiResource, columnsAt: (now: Date) => Column<T>[]): Command {
  return async ({ flags, io, name = '', paint, width }) => {
    const items = await withSession(flags, io.env, async (session) => {
      await getNamed<Fleet>(session, RESOURCES.Fleet, name);
      const { client, namespace } = session;
      return (await client.listAll<T>(resource, { namespace })).items;
    });
    const own = items.filter(({ spec }) => spec.fleet === name).sort(newestFirst);
    if (isDataOutput(flags.output)) io.stdout.write(await objectsText(own, flags.output));
    else io.stdout.write(textOf(table(columnsAt(io.now()), own, { paint, width, headers: flags.headers })));
    return 0;
  };
}

/** `fleet rollouts NAME` */
export const fleetRollouts = listOf<FleetRollout>(RESOURCES.FleetRollout, (now) => [
  { header: 'NAME', cell: ({ metadata }) => metadata.name },
  { header: 'VERSION', cell: ({ spec }) => spec.version },
  { header: 'FROM', cell: ({ spec }) => spec.sourceVersion ?? '-', dropAt: 3 },
  {
    header: 'STATE',
    cell: ({ status }) => stateCell(status?.state),
  },
  { header: 'ATTEMPTS', cell: ({ status }) => String(status?.attempt ?? 1), dropAt: 2 },
  { header: 'STARTED', cell: ({ status }) => ageOf(status?.startedAt, now) },
  { header: 'TOOK', cell: (rollout) => durationOf(rollout, now) },
  {
    header: 'MESSAGE',
    cell: ({ status }) => status?.conditions?.[0]?.message ?? '',
    shrinkTo: 14,
    dropAt: 1,
  },
]);

function durationOf({ status = {} }: FleetRollout, now: Date): string {
  const { startedAt, endedAt } = status;
  const end = endedAt === undefined ? now.getTime() : Date.parse(endedAt);
  return startedAt === undefined ? '-' : span(end - Date.parse(startedAt));
}

/** `fleet audit NAME`: who has decided what, and why. */
export const fleetAudit = listOf<FleetAction>(RESOURCES.FleetAction, (now) => [
  { header: 'AGE', cell: ({ metadata }) => ageOf(metadata.creationTimestamp, now) },
  { header: 'ACTOR', cell: ({ spec }) => spec.actor ?? '-', shrinkTo: 12 },
  { header: 'VERB', cell: ({ spec }) => verbText(spec) },
  { header: 'VERSION', cell: ({ spec, status }) => spec.version ?? status?.targetVersion ?? '-' },
  {
    header: 'RESULT',
    cell: ({ status }) => ({
      text: status?.result ?? '-',
      tone: status?.result === 'Refused' ? 'warn' : 'plain',
    }),
  },
  { header: 'REASON', cell: ({ spec }) => spec.reason, shrinkTo: 14 },
  { header: 'MESSAGE', cell: ({ status }) => status?.message ?? '', shrinkTo: 14, dropAt: 1 },
]);

const BREACHES = {
  ResetSoak: 'the soak starts over',
  Pause: 'the rollout pauses at once',
  Observe: 'nothing, it is only shown',
} as const;

/** `fleet signals NAME`: what the gate checks of each member. */
export const fleetSignals: Command = async (invocation) => {
  const { flags, io, name = '' } = invocation;
  const fleet = await withSession(flags, io.env, (session) =>
    getNamed<Fleet>(session, RESOURCES.Fleet, name),
  );
  const sources = new Map((fleet.spec.gate?.signals ?? []).map((signal) => [signal.name, signal]));
  const signals = signalsOf(fleet.spec).map(({ name: signal, rule, onBreach = 'ResetSoak' }: Signal) => {
    const { pods, prometheus } = sources.get(signal) ?? {};
    const from = !sources.has(signal)
      ? 'standard'
      : (pods?.field ?? (prometheus === undefined ? 'member' : `Prometheus ${prometheus.server}`));
    return { name: signal, from, rule, onBreach };
  });
  const used = new Set(usedSignals(fleet).map((signal) => signal.name));
  const shown = signals.filter((signal) => flags.output === 'wide' || used.has(signal.name));
  const columns: Column<(typeof signals)[number]>[] = [
    { header: 'SIGNAL', cell: (signal) => signal.name },
    { header: 'FROM', cell: ({ from }) => from, dropAt: 1 },
    { header: 'PASSES WHEN', cell: ({ rule }) => rule },
    { header: 'OTHERWISE', cell: ({ onBreach }) => BREACHES[onBreach] },
  ];
  await printResult(invocation, signals, (page) =>
    table(columns, shown, { ...page, headers: flags.headers }),
  );
  return 0;
};
