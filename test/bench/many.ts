import { onInstallation } from './installation.ts';
import { bench, report } from './measure.ts';
import { overSlowLink, sideBySide, smallCharts, timesHelm } from './sideBySide.ts';

const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 100);
const BARS = { install: 0.4, upgrade: 0.33 };

await bench(() =>
  onInstallation({}, async (installation) => {
    const course = await smallCharts(installation, RELEASES);
    const costs = await sideBySide(installation, course);
    const distant = await overSlowLink(installation, course);
    const [install, upgrade] = [timesHelm(costs, 'install'), timesHelm(costs, 'upgrade')];
    report({
      ...{ name: 'many', value: upgrade, unit: 'x helm', bar: BARS.upgrade },
      ok: install <= BARS.install && upgrade <= BARS.upgrade,
      details: { releases: RELEASES, bars: BARS, install, upgrade, distant, costs },
    });
  }),
);
