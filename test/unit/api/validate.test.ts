import { beforeAll, describe, expect, it } from 'vitest';
import { validate } from '../../../api/validation/validate.ts';
import { ACCEPTED, REFUSED, convoyObject } from './cases.ts';

const release = (spec: object) => convoyObject('Release', { source: { inline: 'x' }, ...spec });

// The first call loads the schemas, which can take long on a busy machine.
beforeAll(async () => {
  await validate(release({}));
}, 60_000);

describe('validate', () => {
  it.each(ACCEPTED)('accepts $name', async ({ object }) => {
    expect(await validate(JSON.parse(JSON.stringify(object)))).toEqual([]);
  });

  it.each(REFUSED)('rejects $name', async ({ object, path, message }) => {
    expect(await validate(object)).toEqual([{ path, message }]);
  });

  it.each([
    [
      'a misspelled field',
      release({ intervall: '5m' }),
      'spec.intervall',
      'unknown field; did you mean interval?',
    ],
    [
      'an unknown field',
      convoyObject('Cluster', { qqq: 1 }),
      'spec.qqq',
      'unknown field; allowed fields are kubeconfig, namespaces, grants, paused',
    ],
    [
      'a misspelled metadata field',
      { ...release({}), metadata: { name: 'x', lables: {} } },
      'metadata.lables',
      'unknown field; did you mean labels?',
    ],
    ['a missing field', convoyObject('Release', {}), 'spec.source', 'must be set'],
    ['a missing spec', { ...release({}), spec: undefined }, 'spec', 'must be set'],
    [
      'an invalid enum value',
      release({ syncPolicy: { mode: 'automatic' } }),
      'spec.syncPolicy.mode',
      'is "automatic": must be one of Automatic, Manual; did you mean Automatic?',
    ],
    [
      'a value of the wrong type',
      release({ suspend: 'yes' }),
      'spec.suspend',
      'must be a boolean, is a string',
    ],
    [
      'a fraction instead of an integer',
      release({ historyLimit: 1.5 }),
      'spec.historyLimit',
      'must be an integer, is a number',
    ],
    ['a field that is null', release({ content: null }), 'spec.content', 'must be an object, is null'],
    [
      'an invalid duration',
      release({ interval: '5 minutes' }),
      'spec.interval',
      'is "5 minutes": must be a duration such as 30s, 5m or 1h30m',
    ],
    [
      'a duration that is too long',
      release({ interval: '9999999999h' }),
      'spec.interval',
      'must be 1s or longer, for example 10m',
    ],
    [
      'a history limit that is too low',
      release({ historyLimit: 0 }),
      'spec.historyLimit',
      'is 0: must be 1 or more',
    ],
    [
      'a history limit that is too high',
      release({ historyLimit: 51 }),
      'spec.historyLimit',
      'is 51: must be 50 or less',
    ],
    [
      'a wave that is too low',
      release({ syncPolicy: { waveStrategy: { wave: -32769 } } }),
      'spec.syncPolicy.waveStrategy.wave',
      'is -32769: must be -32768 or more',
    ],
    [
      'a wave that is too high',
      release({ syncPolicy: { waveStrategy: { wave: 32768 } } }),
      'spec.syncPolicy.waveStrategy.wave',
      'is 32768: must be 32767 or less',
    ],
    [
      'an invalid digest',
      release({ pin: { renderRef: 'sha256:abc' } }),
      'spec.pin.renderRef',
      'is "sha256:abc": must be sha256: and 64 hex digits',
    ],
    [
      'two hooks with the same name',
      release({
        lifecycleHooks: {
          preSync: [
            { name: 'a', job: {} },
            { name: 'a', job: {} },
          ],
        },
      }),
      'spec.lifecycleHooks.preSync',
      'has two items with name "a"',
    ],
    [
      'an empty selector',
      convoyObject('Release', { source: { configMap: { selector: {} } } }),
      'spec.source.configMap.selector',
      'must not be empty',
    ],
    [
      'a list that is too long',
      release({ mutations: Array(65).fill({ type: 'labels', labels: {} }) }),
      'spec.mutations',
      'must have at most 64 items',
    ],
    [
      'a misspelled kind',
      { ...release({}), kind: 'Relase' },
      'kind',
      'must be one of Release, Cluster, ReleaseInventory, GlobalHealthRuleSet, Fleet, FleetRollout, FleetWave, FleetAction, ReleaseSet, ReleasePolicy; did you mean Release?',
    ],
    [
      'a kind that is the name of a JavaScript property',
      { ...release({}), kind: 'constructor' },
      'kind',
      'must be one of Release, Cluster, ReleaseInventory, GlobalHealthRuleSet, Fleet, FleetRollout, FleetWave, FleetAction, ReleaseSet, ReleasePolicy',
    ],
    [
      'a different API group',
      { ...release({}), apiVersion: 'v1' },
      'apiVersion',
      'must be core.convoy.kumodo.io/v1alpha1',
    ],
    [
      'a value that is not an object',
      'text',
      '',
      'must be an object with apiVersion, kind, metadata and spec',
    ],
  ])('reports %s', async (_, object, path, message) => {
    expect(await validate(object)).toEqual([{ path, message }]);
  });

  it('reports all errors, sorted by path', async () => {
    const problems = await validate(release({ suspend: 1, interval: 'x', historyLimit: 0 }));
    expect(problems.map(({ path }) => path)).toEqual(['spec.historyLimit', 'spec.interval', 'spec.suspend']);
  });

  it('ignores the content of free-form fields', async () => {
    expect(await validate(release({ content: { helm: { values: { anyThing: [null] } } } }))).toEqual([]);
  });

  it('handles extreme nesting', async () => {
    const deep = JSON.parse(`${'{"a":'.repeat(2000)}1${'}'.repeat(2000)}`) as unknown;
    expect(await validate(release({ source: deep }))).toContainEqual({
      path: 'spec.source',
      message: 'set exactly one of inline, configMap, secret, oci, git, http, chart and flux',
    });
  });
});
