import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parsePlainYaml } from '../../../../kube/config/plainYaml.ts';
import { repeats, SEED } from '../../../support/size.ts';

const KUBECONFIG = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: LS0tLS1CRUdJTi+/==
    server: https://prod.example.com:6443
  name: arn:aws:eks:eu-west-1:123456789012:cluster/prod
current-context: ""
preferences: {}
users:
  - name: anna@example.com
    user:
      exec:
        args:
        - --region
        - eu-west-1
        env: null
        provideClusterInfo: false
`;

test('A kubeconfig as kubectl writes it is read without the library', () => {
  expect(parsePlainYaml(KUBECONFIG)).toStrictEqual(parse(KUBECONFIG));
});

test('Whatever is read without the library is what the library reads', async () => {
  const words = [
    '',
    'a',
    'a b',
    'a:',
    'a:b',
    'a: b',
    'a #b',
    '1',
    '1e3',
    '0x1f',
    '1_0',
    'True',
    'no',
    '~',
    '[]',
    '"a"',
    '*a',
    '|',
    '-',
    '---',
    '...',
    'a\r',
    '\ta',
    'null',
  ];
  const line = fc
    .tuple(
      fc.nat(9),
      fc.constantFrom('', '', '- '),
      fc.constantFrom('', 'a:', 'a: ', 'name: ', 'Null: '),
      fc.constantFrom(...words),
    )
    .map(([indent, ...parts]) => ' '.repeat(indent) + parts.join(''));
  const edit = fc.tuple(fc.nat(17), fc.nat(2), fc.array(line, { maxLength: 2 }));
  const texts = (await fc.sample(edit, { seed: SEED, numRuns: repeats({ short: 5_000, long: 50_000 }) })).map(
    ([at, removed, added]) =>
      KUBECONFIG.split('\n')
        .toSpliced(at, removed, ...added)
        .join('\n'),
  );
  const plain = [...new Set(texts)].filter((text) => parsePlainYaml(text) !== undefined);
  // How many are depends on the seed, and can be below 50.
  expect(plain.length).toBeGreaterThan(20);
  for (const text of plain) expect(parsePlainYaml(text), text).toStrictEqual(parse(text));
});
