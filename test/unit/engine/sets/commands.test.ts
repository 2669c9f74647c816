// What resume, expedite and set-version do in a set, and what they answer (docs/reference/fleet.md, "The Fleet of a set").
import { describe, expect, test } from 'vitest';
import type { FleetActionSpec } from '../../../../api/fleet/action.ts';
import { setNews } from '../../../../engine/notifications/messages.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { setWhyPage } from '../../../../plugin/set/why.ts';
import { HOUR, MINUTE, START } from '../fleet/server.ts';
import { FLEET } from './addOns.ts';
import { images, running, WHILE_SOAKING } from './running.ts';

type Running = Awaited<ReturnType<typeof running>>;

const why = ({ world }: Running): string =>
  setWhyPage(
    { set: world.set, releases: [], causes: new Map(), left: [] },
    { now: new Date(START), width: 200, paint: plain },
  ).join('\n');

describe('expedite', () => {
  test.each(['Failed', 'Stopped'])(
    'takes a commit before the next poll, and leaves what is %s',
    async (state) => {
      const set = await running();
      await set.push(
        { 'db/image': state === 'Failed' ? 'bad' : '2' },
        state === 'Failed' ? 5 * MINUTE : WHILE_SOAKING,
      );
      if (state === 'Stopped') set.act('Pause', {}, 10_000);
      set.repository.commit({ 'web/image': '2' });
      set.world.pushed = await set.repository.expand(set.world.set);

      set.act('Expedite', { skipCanary: true }, 30_000);

      expect([set.has('web'), set.has('db').slice(-3), set.row('db')?.state]).toEqual([
        '2 2 2',
        '1 1',
        state,
      ]);
      expect(set.answer()).toBe(
        'Done: web is expedited, before all other changes. These Releases change:\n  web.eu: 0 → 2\n  web.staging: 0 → 2\n  web.us: 0 → 2',
      );
    },
  );

  test.each<[Partial<FleetActionSpec>, string]>([
    [
      { skipCanary: true },
      'no change of the set is on its way; only fleet resume rolls out what is held: db',
    ],
    [{ application: 'db' }, 'no change of db is on its way'],
    [{ application: 'bd' }, 'the set has no application bd, but: web, db'],
  ])('with %j never resumes', async (spec, refusal) => {
    const set = await running();
    await set.push({ 'db/image': 'bad' });
    set.act('Expedite', spec);
    expect([set.answer(), set.has('db')]).toEqual([
      expect.stringContaining(`Refused: ${refusal}`),
      'bad 1 1',
    ]);
  });

  test('needs a name for two commits, and the other application keeps its waves', async () => {
    const set = await running();
    await set.push({ 'db/image': '2' }, 10_000);
    await set.push({ 'web/image': '2' }, 10_000);
    set.act('Expedite', { skipCanary: true }, 10_000);
    expect(set.answer()).toContain('Refused: several applications are on their way: name one of');
    set.act('Expedite', { application: 'web', skipCanary: true }, 20_000);
    expect([set.has('web'), set.has('db')]).toEqual(['2 2 2', '2 1 1']);
    set.world.run(5 * MINUTE);
    expect(set.has('db')).toBe('2 2 2');
  });

  test('needs no name for one commit', async () => {
    const set = await running();
    await set.push({ 'db/image': '2', 'web/image': '2' }, 10_000);
    set.act('Expedite', { skipCanary: true }, 20_000);
    expect([set.has('web'), set.has('db')]).toEqual(['2 2 2', '2 2 2']);
  });

  test('passes a failed staging only with --skip-canary', async () => {
    const set = await running();
    await set.push(images('bad', ['staging']));
    await set.push(images('2', ['eu', 'us']));
    set.act('Expedite', { application: 'web' });
    expect([set.has('web'), set.answer()]).toEqual([
      'bad 1 1',
      expect.stringMatching(/^Refused: .*--skip-canary/),
    ]);
    set.act('Expedite', { application: 'web', skipCanary: true });
    expect([set.has('web'), set.row('web')?.state]).toEqual(['bad 2 2', 'Failed']);
  });

  test.each(['shown', 'version'])(
    'with %s fails if the source has moved on, and offers the new revision',
    async (field) => {
      const set = await running();
      await set.push({ 'web/image': '2' }, 10_000);
      const seen = set.world.set.status?.generated;
      set.repository.commit({ 'web/image': '3' });
      set.world.pushed = await set.repository.expand(set.world.set);
      expect(set.act('Expedite', { [field]: seen, skipCanary: true }, 10_000)).toBe('Refused');
      const version = set.world.set.status?.generated ?? '';
      expect([set.has('web').slice(2), set.answer()]).toEqual([
        '1 1',
        expect.stringMatching(
          new RegExp(`- web.eu: 0 → 2\n.*expedite kura --version ${version} --skip-canary `, 's'),
        ),
      ]);
      set.act('Expedite', { version, skipCanary: true }, 20_000);
      expect(set.has('web')).toBe('3 3 3');
    },
  );

  test('rolls out what is held only with --skip-canary and a revision that the user has named', async () => {
    const set = await running();
    await set.push(images('bad'));
    await set.push(images('2', ['eu', 'us']));
    const [shown = '', wish] = [set.world.set.status?.generated, { application: 'web', skipCanary: true }];
    expect([set.act('Expedite', { ...wish, shown }), set.has('web')]).toEqual(['Refused', 'bad 1 1']);
    expect([set.act('Expedite', { ...wish, version: shown }), set.has('web')]).toEqual(['Done', 'bad 2 2']);
  });

  test.each([
    [true, '1 1 1'],
    [false, '1 bad 1'],
  ])('takes a revert past a window, if the user may bypass it: %s', async (mayBypass, expected) => {
    const [from, to] = [START + HOUR, START + 9 * HOUR].map((ms) => new Date(ms).toISOString());
    const set = await running({ fleet: { ...FLEET, windows: [{ kind: 'Deny', from, to }] } });
    await set.push(images('bad', ['eu']), HOUR);
    await set.push(images(undefined));
    expect(why(set)).toContain('kubectl convoy fleet expedite kura --application web');
    set.act('Expedite', { mayBypass }, 10_000);
    expect([set.has('web'), set.answer()]).toEqual([
      expected,
      expect.stringContaining(mayBypass ? 'web.eu: 1 → 0' : 'needs the verb bypass'),
    ]);
  });
});

describe('resume', () => {
  test('gives staging its fix, and production nothing of the withdrawn version', async () => {
    const set = await running();
    const version = set.world.set.status?.revision ?? '';
    await set.push({ 'web/image': '2' });
    set.act('SetVersion', { version, expedite: true, application: 'web' });
    await set.push(images('3', ['staging']));
    set.act('Resume', { application: 'web' });
    expect([set.has('web'), set.answer()]).toEqual([
      '3 1 1',
      expect.stringMatching(/change:\n {2}web.staging: 0 → 2\nStill held: .* resume kura --application web/),
    ]);
  });

  test('after a further build for staging returns the withdrawn version only at a revision that is named', async () => {
    const set = await running();
    const version = set.world.set.status?.revision ?? '';
    await set.push(images('2'));
    set.act('SetVersion', { version, expedite: true, application: 'web' });
    for (const image of ['3', '4', '5']) {
      await set.push(images(image, ['staging']));
      set.act('Resume', { application: 'web' });
      expect(set.has('web')).toBe(`${image} 1 1`);
    }
    expect(set.answer()).toMatch(
      /^Refused: .* would change:\n- web.eu: 0 → 4\n- web.us: 0 → 4\n.* --version /,
    );
    set.resume('web');
    expect(set.has('web')).toBe('5 2 2');
  });

  test('does not return a withdrawn version to production while the source is not read', async () => {
    const set = await running();
    const version = set.world.set.status?.revision ?? '';
    await set.push(images('2'));
    set.act('SetVersion', { version, expedite: true, application: 'web' });
    set.world.pushed = set.world.latest;
    set.world.poll = () => undefined;
    set.act('Resume', { application: 'web' });
    expect([set.has('web').slice(2), set.answer()]).toEqual([
      '1 1',
      expect.stringContaining('has not read its source'),
    ]);
  });

  test('after a pause too, gives staging its fix alone', async () => {
    const set = await running();
    await set.push(images('2'), WHILE_SOAKING);
    set.act('Pause', {}, 10_000);
    await set.push(images('3', ['staging']));
    set.act('Resume', { application: 'web' });
    expect(set.has('web')).toBe('3 1 1');
  });

  test('is still needed after a revert of a part of what is paused', async () => {
    const set = await running();
    await set.push(images('2'), WHILE_SOAKING);
    set.act('Pause', {}, 10_000);
    await set.push(images(undefined, ['staging']));
    await set.push({ 'db/image': '2' });
    expect([set.has('db'), set.row('db')?.message]).toEqual([
      '1 1 1',
      expect.stringContaining('fleet resume kura -n fleets'),
    ]);
    set.act('Resume');
    await set.push({ 'db/image': '3' });
    expect([set.has('web'), set.has('db')]).toEqual(['1 1 1', '3 3 3']);
  });

  test('without a name ends a pause, which no build has ended, and not an abort', async () => {
    const set = await running();
    await set.push({ 'web/image': '2' }, WHILE_SOAKING);
    set.act('Pause', {}, 10_000);
    await set.push({ 'web/image': '3', 'db/image': '2' });
    expect([set.has('web'), set.has('db')]).toEqual(['2 1 1', '1 1 1']);
    set.act('Resume', {}, 30_000);
    expect([set.has('web'), set.has('db')]).toEqual(['3 1 1', '2 1 1']);
    set.act('Abort');
    set.act('Resume');
    expect(set.answer()).toMatch(/^Refused: nothing is paused; .* name one of .* with --application/);
  });

  test('goes on after 30 seconds if the set cannot read its source', async () => {
    const set = await running();
    await set.push({ 'web/image': '2' }, WHILE_SOAKING);
    set.act('Pause', {}, 10_000);
    set.world.pushed = set.world.latest;
    set.world.poll = () => undefined;
    expect(set.act('Resume', {}, 20_000)).toBeUndefined();
    set.world.run(20_000);
    expect(set.answer()).toMatch(/^Done: .* has not read its source/);
  });
});

describe('set-version', () => {
  const proven = async () => {
    const set = await running();
    await set.push({ 'web/image': '2' });
    await set.push({ 'db/image': '2' });
    await set.push(images('3', ['staging']));
    return set;
  };

  test('is printed for a proven application, and takes back its last change of production', async () => {
    const set = await proven();
    const [, version = ''] = /set-version kura (\S+) --expedite --application web/.exec(why(set)) ?? [];
    set.act('SetVersion', { version, expedite: true, application: 'web' });
    expect([set.has('web'), set.has('db')]).toEqual(['1 1 1', '2 2 2']);
    expect(set.answer()).toMatch(/web.eu: 1 → 0\n {2}web.staging: 3 → 0\n {2}web.us: 1 → 0$/);

    await set.push({ 'web/image': '1', ...images(undefined) });
    expect(set.row('web'), 'the bad version is no way back').toEqual({
      name: 'web',
      state: 'Proven',
      releases: 3,
      updated: 3,
    });
  });

  test.each([[{ application: 'db' }], [{}]])('fails without an effect: %j', async (spec) => {
    const set = await proven();
    const version = set.world.set.status?.revision ?? '';
    set.act('SetVersion', { version, expedite: true, ...spec });
    expect(set.answer()).toMatch(/^Refused: .* has the content of .* already/);
  });
});

describe('What is announced', () => {
  const newsOf = async (set: Running, step: () => unknown): Promise<string[]> => {
    const news: string[] = [];
    let before = set.world.set.status;
    set.world.watcher.onStatus = ({ status = {} }) => {
      news.push(...setNews(before, status));
      before = status;
    };
    await step();
    return news;
  };

  test('each failure, once', async () => {
    const set = await running();
    expect(await newsOf(set, () => set.push({ 'web/image': 'bad' }))).toEqual(['Failed']);
    expect(await newsOf(set, () => set.push({ 'db.eu/image': 'bad' }))).toEqual(['Failed']);
    expect(await newsOf(set, () => set.push({ 'dns/image': '1' }))).toEqual([]);
  });

  test('a change that waits behind a stop, with the command, also at its commit', async () => {
    const set = await running({ notifications: [{ format: 'GitHub', secretRef: { name: 'host' } }] });
    await set.push({ 'web/image': '2' }, WHILE_SOAKING);
    set.act('Abort');
    expect(await newsOf(set, () => set.push({ 'web/image': '3' }))).toEqual(['Failed']);
    const { conditions, commits } = set.world.set.status ?? {};
    for (const text of [conditions?.[0]?.message, commits?.[0]?.description, why(set)])
      expect(text).toContain('kubectl convoy fleet resume kura --application web -n fleets');
    expect(commits?.[0]?.state).toBe('Failed');
  });
});
