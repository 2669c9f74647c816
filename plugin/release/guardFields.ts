// The lines of `release why` and `release status` about signals and windows.
import type { Release } from '../../api/release.ts';
import type { ReleaseSignal, SignalAnswers, SignalsStatus } from '../../api/releaseSignals.ts';
import { field, type Page } from '../../client/lines/page.ts';
import { shortDigest, type Tone } from '../../client/text/text.ts';
import { limitsText } from '../../engine/signals/limits.ts';
import { signalsOf } from '../../engine/signals/timing.ts';

/** A line has room for so many values. `-o json` has all. */
const SHOWN_VALUES = 5;

const TONES: Readonly<Record<SignalsStatus['state'], Tone>> = {
  Pending: 'warn',
  Undecided: 'bad',
  Failed: 'bad',
  Passed: 'good',
  Accepted: 'good',
};

export function guardFields(release: Release, page: Page): string[] {
  return [...windowFields(release, page), ...signalFields(release, page)];
}

function windowFields({ status = {} }: Release, page: Page): string[] {
  const { policy, opensAt } = status.window ?? {};
  const opening = opensAt === undefined ? 'no opening is in sight' : `the version starts at ${opensAt}`;
  const active = status.sync?.recent?.find(({ bypass }) => bypass !== undefined);
  return [
    ...field(page, 'Policy', policy && `${policy} is closed: ${opening}`, 'warn'),
    ...field(page, 'Bypass', active && `${active.by ?? 'a user'} at ${active.at}: ${active.bypass ?? ''}`),
  ];
}

function signalFields({ spec, status }: Release, page: Page): string[] {
  const signals = signalsOf(spec);
  const record = status?.signals;
  if (signals.length === 0) return [];
  return [
    ...field(page, 'Signals', stateText(record), record && TONES[record.state]),
    ...signals.flatMap((signal) => {
      const { values = [], isBad = false } = answersOf(signal, record) ?? {};
      const shown = values.length === 0 ? 'no value' : values.slice(-SHOWN_VALUES).join(', ');
      return field(page, '', `${signal.name} (${limitsText(signal)}): ${shown}`, isBad ? 'bad' : undefined);
    }),
  ];
}

function stateText(record: SignalsStatus | undefined): string {
  if (record === undefined) return 'they judge the next version';
  const { state, renderRef, message, since } = record;
  const about = `${state} for ${shortDigest(renderRef)}`;
  if (state === 'Pending' && since === undefined) return `${about}: they are asked when it is healthy`;
  // The message of an open check is part of the condition Ready.
  return state === 'Passed' || state === 'Accepted' ? `${about}: ${message ?? ''}` : about;
}

function answersOf({ name }: ReleaseSignal, record: SignalsStatus | undefined): SignalAnswers | undefined {
  return record?.answers?.find((answers) => answers.name === name);
}

/** The same for `-o json`. */
export function guardData({ spec, status = {} }: Release): Record<string, unknown> {
  const { signals: record, window } = status;
  const each = signalsOf(spec).map((signal) => {
    const { name, min, max } = signal;
    return { name, min, max, values: answersOf(signal, record)?.values ?? [] };
  });
  const signals = { state: record?.state, renderRef: record?.renderRef, message: record?.message, each };
  return { ...(each.length > 0 && { signals }), ...(window && { window }) };
}
