// The simulations of Fleets and sets have a model of the Release. Here real Releases follow drawn steps, and only the test knows which
// versions are good.
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { WAIT_LIMIT_MS } from '../../../controlplane/limits.ts';
import { repeats, SEED } from '../../../support/size.ts';
import { sampleUnbiased } from '../../../support/unbiased.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';
import { ACCOUNTS, Estate, FLAWS, POLICIES } from './estate.ts';

const releases = useReleases();
const set = useSet(releases);

const edit = (account: string, spec: object) => (estate: Estate) => estate.editMember(account, { spec });

const STEPS: Record<string, (estate: Estate) => Promise<unknown>> = {
  ...Object.fromEntries(FLAWS.map((flaw) => [flaw, (one: Estate) => one.want(one.version(flaw))])),
  good: (one) => one.want(one.version()),
  revert: (one) => one.want(one.wanted.at(-2) ?? 1),
  back: (one) => one.goBack(),
  resume: (one) => one.act('Resume'),
  expedite: (one) => one.act('Expedite'),
  kill: () => releases.restartController(),
  pinCanary: edit('own', { pin: { history: 1 } }),
  suspendCanary: edit('own', { suspend: true }),
  pinOther: edit('a', { pin: { history: 1 } }),
  suspendOther: edit('a', { suspend: true }),
  deadline: async (one) => {
    for (const deadline of ['1ms', '10m']) await edit('own', { healthAssessment: { deadline } })(one);
  },
  free: (one) => one.free(),
  sync: (one) => releases.requestSync(`request-${++one.requests}`, {}, 'own'),
};

const step = fc.oneof(
  fc.constantFrom(...Object.keys(STEPS)),
  fc.constantFrom(...FLAWS),
  fc.constantFrom('good', 'revert', 'resume', 'free', 'back', 'deadline'),
);
const CASES = await sampleUnbiased(
  fc.tuple(
    fc.constantFrom('Fleet', 'ReleaseSet'),
    fc.constantFrom('Automatic', 'Manual'),
    fc.constantFrom(...(Object.keys(POLICIES) as (keyof typeof POLICIES)[])),
    fc.array(step, { minLength: 3, maxLength: 5 }),
  ),
  { seed: SEED, numRuns: repeats({ short: 1, long: 6 }) },
);

test.each(CASES)(
  'A %s of %s Releases with the policy %s keeps bad versions in the canary after %j',
  async (kind, mode, policy, steps) => {
    const estate = new Estate(releases, set, kind);
    await estate.start({ syncPolicy: { mode, prune: { orphaned: true } }, ...POLICIES[policy] });

    for (const [index, name] of steps.entries()) {
      await STEPS[name]?.(estate);
      await estate.rest();
      await vi.waitFor(
        async () => {
          await estate.decide();
          const [lies, facts] = [await estate.lies(), await estate.facts()];
          const after = `after ${kind} ${mode} ${policy} ${steps.slice(0, index + 1).join()}`;
          expect(lies, `${after}: ${lies.join('; ')}\n${facts}`).toEqual([]);
        },
        { interval: 300, timeout: WAIT_LIMIT_MS },
      );
    }

    await estate.free();
    const fix = estate.version();
    await estate.want(fix);
    await vi.waitFor(
      async () => {
        await estate.decide();
        const found = [await estate.state(), ...(await Promise.all(ACCOUNTS.map((one) => estate.runs(one))))];
        const facts = `the fix after ${kind} ${mode} ${policy} ${steps.join()}\n${await estate.facts()}`;
        expect(found, facts).toEqual(['Completed', ...ACCOUNTS.map(() => fix)]);
      },
      { interval: 300, timeout: WAIT_LIMIT_MS },
    );
  },
);
