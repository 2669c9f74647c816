import { describe, expect, it } from 'vitest';
import { guessingScopes } from '../../../../engine/render/namespace.ts';
import { builtInScope } from '../../../../engine/objects/builtIn.ts';

describe('The built-in scope', () => {
  it.each([
    ['', 'Pod', 'Namespaced'],
    ['', 'Node', 'Cluster'],
    ['apps', 'Deployment', 'Namespaced'],
    ['rbac.authorization.k8s.io', 'ClusterRole', 'Cluster'],
    ['rbac.authorization.k8s.io', 'Role', 'Namespaced'],
    ['core.convoy.kumodo.io', 'Release', 'Namespaced'],
    ['core.convoy.kumodo.io', 'GlobalHealthRuleSet', 'Cluster'],
    ['core.convoy.kumodo.io', 'Other', undefined],
    ['apps', 'Node', undefined],
    ['example.com', 'Pod', undefined],
  ])('of %s/%s is %s', (group, kind, scope) => {
    expect(builtInScope(group, kind)).toBe(scope);
  });

  it('is assumed to be Namespaced for unknown kinds, each of which is recorded once', () => {
    const guessed = new Set<string>();
    const scopeOf = guessingScopes(guessed);
    expect([scopeOf('a.io', 'X'), scopeOf('a.io', 'X'), scopeOf('', 'Pod')]).toEqual(
      Array(3).fill('Namespaced'),
    );
    expect([...guessed]).toEqual(['a.io/X']);
  });
});
