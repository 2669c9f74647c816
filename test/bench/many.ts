import { onInstallation } from './installation.ts';
import { bench, report } from './measure.ts';
import { sideBySide, smallCharts, timesHelm } from './sideBySide.ts';

const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 100);
const BARS = { install: 0.5, upgrade: 0.33 };

await bench(() =>
  onInstallation({}, async (installation) => {
    const costs = await sideBySide(installation, await smallCharts(installation, RELEASES));
    const [install, upgrade] = [timesHelm(costs, 'install'), timesHelm(costs, 'upgrade')];
    report({
      ...{ name: 'many', value: upgrade, unit: 'x helm', bar: BARS.upgrade },
      ok: install <= BARS.install && upgrade <= BARS.upgrade,
      details: { releases: RELEASES, bars: BARS, install, upgrade, costs },
    });
  }),
);
