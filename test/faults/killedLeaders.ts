import { percentile, rounded } from '../bench/measure.ts';
import { onCluster } from '../controlplane/onCluster.ts';
import { drawFaults, leaderKills } from './leaderKills.ts';

const KILLS = Number(process.env['FAULT_KILLS'] ?? 50);
/** Set FAULT_SEED to repeat a run. */
const SEED = Number(process.env['FAULT_SEED'] ?? Math.trunc(Math.random() * 2 ** 31));
/** Maximum time until another controller takes over. */
const BAR_SECONDS = 15;

/**
 * `make leader-kills`: kills or freezes the leader of two controllers at random times, and prints the result.
 */
const say = (line: string): void => void process.stderr.write(`${line}\n`);
say(`FAULT_SEED=${SEED}`);
const plans = await drawFaults(KILLS, SEED);
const { takeovers, terms, usurped, interrupted, repeated } = await onCluster(
  { kwok: false, say },
  (cluster) => leaderKills(cluster, plans, say),
);
[...usurped, ...repeated].forEach(say);
const worst = Math.max(...takeovers);
const idle = terms.filter(({ wrote }) => wrote === undefined).length;
const strange = usurped.length + repeated.length + idle;
const ok = worst < BAR_SECONDS && strange === 0 && terms.length === KILLS + 1;
process.stdout.write(
  `${JSON.stringify({
    name: 'leader-kills',
    value: rounded(worst, 1),
    unit: 's until the next leader writes (worst case)',
    bar: BAR_SECONDS,
    ok,
    details: {
      seed: SEED,
      killed: plans.filter(({ fault }) => fault === 'kill').length,
      frozen: plans.filter(({ fault }) => fault === 'freeze').length,
      medianSeconds: rounded(percentile(takeovers, 50), 1),
      terms: terms.length,
      termsWithoutWrites: idle,
      writesOfOthers: usurped.length,
      writesInterruptedByAFreeze: interrupted.length,
      appliedTwiceInATerm: repeated.length,
    },
  })}\n`,
);
if (!ok) process.exitCode = 1;
