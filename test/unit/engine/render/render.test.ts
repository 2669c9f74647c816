import { describe, expect, test } from 'vitest';
import { builtInScope } from '../../../../engine/objects/builtIn.ts';
import { render } from './renderFiles.ts';
import { file, messageOf, OPTIONS } from './support.ts';

const rendered = (text: string, options = OPTIONS) => render(file(text), {}, options);
const errorOf = (text: string, options = OPTIONS) => messageOf(() => rendered(text, options));
const config = (name: string, rest = '') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}${rest}}\n`;
const CRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.x.io}
spec:
  group: x.io
  scope: Cluster
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true}]
`;
const WIDGET = 'apiVersion: x.io/v1\nkind: Widget\nmetadata: {name: w}\n';

describe('Rendering sets namespaces:', () => {
  test('a namespaced object without a namespace gets the target namespace', () => {
    expect(rendered(config('a')).objects[0]?.metadata.namespace).toBe('apps');
  });

  test('an empty namespace is replaced by the target namespace', () => {
    expect(rendered(config('a', ', namespace: ""')).objects[0]?.metadata.namespace).toBe('apps');
  });

  test('an existing namespace is kept', () => {
    expect(rendered(config('a', ', namespace: b')).objects[0]?.metadata.namespace).toBe('b');
  });

  test('the namespace of a cluster-scoped object is removed with a warning', () => {
    const { objects, warnings } = rendered(
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: a, namespace: b}\n',
    );
    expect(objects[0]?.metadata).toEqual({ name: 'a' });
    expect(warnings).toEqual([
      'f.yaml:1: Namespace a in b: the kind is cluster-scoped, so metadata.namespace is ignored',
    ]);
  });

  test('the scope of a custom resource is taken from its CRD in the render', () => {
    const { objects } = rendered(`${CRD}---\n${WIDGET}`);
    expect(objects.map(({ kind, metadata }) => [kind, metadata.namespace])).toEqual([
      ['CustomResourceDefinition', undefined],
      ['Widget', undefined],
    ]);
  });

  test('an unknown kind is rejected by default', () => {
    expect(errorOf(WIDGET)).toBe(
      'f.yaml:1: x.io/Widget w: the cluster does not know the kind Widget in x.io/v1: correct apiVersion and kind, or add its CustomResourceDefinition to the source',
    );
  });

  test('an unknown kind can be kept without a namespace', () => {
    const { objects, unknown } = rendered(WIDGET, { ...OPTIONS, unknownKinds: 'keep' });
    expect(unknown).toEqual(objects);
    expect(unknown.map(({ metadata }) => metadata)).toEqual([{ name: 'w' }]);
  });

  test('an unknown kind can be assumed to be namespaced', () => {
    const { unknown } = rendered(WIDGET, { ...OPTIONS, unknownKinds: 'assume' });
    expect(unknown.map(({ metadata }) => metadata)).toEqual([{ name: 'w', namespace: 'apps' }]);
  });
});

describe('Rendering rejects duplicates:', () => {
  test('an object that is defined twice is reported with both positions', () => {
    expect(errorOf(`${config('a')}---\n${config('a')}`)).toBe(
      'f.yaml:5: ConfigMap a in apps is already defined at f.yaml:1: remove or rename one of them',
    );
  });

  test('an object is a duplicate if only its default namespace makes it identical', () => {
    expect(errorOf(`${config('a')}---\n${config('a', ', namespace: apps')}`)).toMatch(/already defined/);
  });

  test('an object is a duplicate even if the API versions differ', () => {
    const hpa = (version: string) =>
      `apiVersion: autoscaling/${version}\nkind: HorizontalPodAutoscaler\nmetadata: {name: a}\n`;
    expect(errorOf(`${hpa('v1')}---\n${hpa('v2')}`)).toMatch(
      /autoscaling\/HorizontalPodAutoscaler a in apps is already defined/,
    );
  });

  test('objects with the same name in different namespaces, groups or kinds are allowed', () => {
    const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n';
    expect(
      rendered(`${config('a')}---\n${config('a', ', namespace: b')}---\n${secret}`).objects,
    ).toHaveLength(3);
  });
});

describe('Rendering prepares objects for server-side apply:', () => {
  test('stringData of a Secret is moved to data and overrides it', () => {
    const [secret] = rendered(
      'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {k: b2xk, l: bA==}\nstringData: {k: "né"}\n',
    ).objects;
    expect(secret).not.toHaveProperty('stringData');
    expect(secret?.['data']).toEqual({ k: Buffer.from('né').toString('base64'), l: 'bA==' });
  });

  test('an empty stringData is removed', () => {
    const [secret] = rendered('apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n').objects;
    expect(secret).toEqual({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', namespace: 'apps' } });
  });

  test('stringData with a value that is not a string is rejected', () => {
    expect(errorOf('apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {port: 80}\n')).toMatch(
      /^f\.yaml:1: stringData "port" is not a string: put it in quotes$/,
    );
  });

  test('a custom resource of the kind Secret is not changed', () => {
    const [secret] = rendered(
      'apiVersion: apps/v1\nkind: Secret\nmetadata: {name: a}\nstringData: {k: v}\n',
    ).objects;
    expect(secret?.['stringData']).toEqual({ k: 'v' });
  });

  test.each(['stringData: {password:hunter2}', 'data: {password:hunter2}', 'stringData: {"pw hunter2": x}'])(
    'an invalid key of a Secret is refused, and not shown: %s',
    (field) => {
      const render = () => rendered(`apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n${field}\n`);
      expect(render).toThrow(/^(?!.*hunter2).*Secret a has an invalid key/s);
    },
  );

  test('ports of a Service use TCP by default', () => {
    const [service] = rendered(
      'apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports:\n  - port: 80\n  - {port: 53, protocol: UDP}\n  - {port: 81, protocol: ""}\n',
    ).objects;
    expect(service?.['spec']).toEqual({
      ports: [
        { port: 80, protocol: 'TCP' },
        { port: 53, protocol: 'UDP' },
        { port: 81, protocol: 'TCP' },
      ],
    });
  });

  test.each([
    ['v1', 'Pod', ''],
    ['apps/v1', 'Deployment', 'template: {spec: '],
    ['apps/v1', 'StatefulSet', 'template: {spec: '],
    ['apps/v1', 'DaemonSet', 'template: {spec: '],
    ['batch/v1', 'Job', 'template: {spec: '],
    ['batch/v1', 'CronJob', 'jobTemplate: {spec: {template: {spec: '],
  ])('container ports of a %s %s use TCP by default', (apiVersion, kind, open) => {
    const spec = `${open}{initContainers: [{name: i, ports: [{containerPort: 1}]}], containers: [{name: c}, {name: d, ports: [{containerPort: 2}]}]}`;
    const braces = '}'.repeat(open.split('{').length - 1);
    const [object] = rendered(
      `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a}\nspec: ${open === '' ? spec : `{${spec}${braces}}`}\n`,
    ).objects;
    expect(JSON.stringify(object).match(/"protocol":"TCP"/g)).toHaveLength(2);
  });
});

describe('Rendering a source', () => {
  test('sorts the objects by group, kind, namespace and name, regardless of their files', () => {
    const files = [
      { path: 'a.yaml', content: config('z') },
      {
        path: 'b.yaml',
        content: `${config('a')}---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d}\n`,
      },
    ];
    expect(render(files, {}, OPTIONS).objects.map(({ metadata }) => metadata.name)).toEqual(['a', 'z', 'd']);
  });

  test('reports the errors in all files together', () => {
    const files = [
      { path: 'a.yaml', content: 'a: b\n' },
      { path: 'b.yaml', content: 'x: [\n' },
      { path: 'c.yaml', content: WIDGET },
    ];
    const lines = messageOf(() => render(files, {}, OPTIONS)).split('\n');
    expect(lines.map((line) => line.slice(0, 6))).toEqual(['a.yaml', 'a.yaml', 'a.yaml', 'b.yaml', 'c.yaml']);
  });

  test('fails without objects, unless the Release allows it', () => {
    expect(errorOf('# nothing\n')).toMatch(/^the source: it contains no objects, .*allow-empty: "true"/);
    const hook =
      'apiVersion: batch/v1\nkind: Job\nmetadata: {name: a, annotations: {convoy.kumodo.io/hook: preSync}}\n';
    expect(errorOf(hook)).toMatch(/^the source: it contains only hooks, .*allow-empty: "true"/);
    expect(rendered('# nothing\n', { ...OPTIONS, allowEmpty: true }).objects).toEqual([]);
  });

  test('fails if the text or the number of objects exceeds the limit', () => {
    const limited = (limits: object) => errorOf(`${config('a')}---\n${config('b')}`, { ...OPTIONS, limits });
    expect(limited({ objects: 1 })).toMatch(/^f\.yaml: there are more than 1 objects/);
    expect(limited({ text: 20 })).toMatch(/^f\.yaml: the source exceeds the maximum of 20 characters/);
  });
});

test('The errors that a message does not name are counted', () => {
  const nameless = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {}\n---\n'.repeat(30);
  expect(errorOf(nameless).split('\n').slice(20)).toEqual(['and 10 more']);
});

test.each(['constructor', 'toString', '__proto__'])('The group %s is not one of Kubernetes', (group) => {
  expect(builtInScope(group, 'Widget')).toBeUndefined();
});
