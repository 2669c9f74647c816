// One direction: api, runtime <- engine, kube <- source, apply <- client <- programs (docs/development/design.md).
const library = (name, allowed) => ({
  name: `${name}-stays-below`,
  comment: `${name}/ is a library: it may import ${allowed.join(', ') || 'nothing of the house'} and itself`,
  severity: 'error',
  from: { path: `^${name}/` },
  to: {
    path: '^(api|engine|runtime|kube|source|apply|client|controller|webhook|dashboard|plugin|tools|test)/',
    pathNot: `^(${[name, ...allowed].join('|')})/`,
  },
});
const program = (name) => ({
  name: `${name}-is-alone`,
  comment: `${name}/ is a program: no program imports another one`,
  severity: 'error',
  from: { path: `^${name}/` },
  to: { path: '^(controller|webhook|dashboard|plugin|tools|test)/', pathNot: `^${name}/` },
});
const KUBERNETES_CLIENT = 'node_modules/@kubernetes/client-node/';

module.exports = {
  forbidden: [
    library('api', []),
    library('engine', ['api']),
    library('runtime', []),
    library('kube', ['api', 'runtime']),
    {
      name: 'kube-knows-no-convoy',
      comment: 'of the contract, kube/ knows what a Kubernetes object is',
      severity: 'error',
      from: { path: '^kube/' },
      to: { path: '^api/', pathNot: '^api/(object|wire)\\.ts$' },
    },
    library('source', ['api', 'engine', 'runtime', 'kube']),
    library('apply', ['api', 'engine', 'runtime', 'kube']),
    library('client', ['api', 'engine', 'runtime', 'kube', 'source', 'apply']),
    program('controller'),
    program('webhook'),
    program('dashboard'),
    program('plugin'),
    {
      name: 'tools-from-libraries',
      comment:
        'tools/ builds from libraries, not from programs or tests; only what bundles the plugin knows the plugin',
      severity: 'error',
      from: { path: '^tools/', pathNot: '^tools/plugin/' },
      to: { path: '^(controller|webhook|dashboard|plugin|test)/' },
    },
    {
      name: 'shipped',
      comment: 'what ships imports only the shippedPackages of package.json, and the types of Kubernetes',
      severity: 'error',
      from: {
        path: '^(api|engine|runtime|kube|source|apply|client|controller|webhook|dashboard|plugin)/',
      },
      to: {
        dependencyTypes: ['npm-dev', 'npm-no-pkg', 'npm-unknown'],
        pathNot: [
          `node_modules/(${require('./package.json').shippedPackages.join('|')})/`,
          KUBERNETES_CLIENT,
        ],
      },
    },
    {
      name: 'kubernetes-types-only',
      comment: 'nothing of the Kubernetes client is bundled',
      severity: 'error',
      from: {},
      to: { path: KUBERNETES_CLIENT, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'kubernetes-types-from-wire',
      comment: 'the types of Kubernetes are only reached through api/wire.ts',
      severity: 'error',
      from: { pathNot: '^api/wire\\.ts$' },
      to: { path: KUBERNETES_CLIENT },
    },
    {
      name: 'pure',
      comment: 'api/ and engine/ do no I/O: of Node they may use what turns bytes and paths into others',
      severity: 'error',
      from: { path: '^(api|engine)/' },
      to: { dependencyTypes: ['core'], pathNot: '^(node:)?(buffer|crypto|path|util|zlib)$' },
    },
    {
      name: 'one-door',
      comment: 'the steps between stored formats are only reached through migrate.ts, charts.ts and crds.ts',
      severity: 'error',
      from: { pathNot: '^(engine/migrate|test)/' },
      to: { path: '^engine/migrate/', pathNot: '/(migrate|charts|crds)\\.ts$' },
    },
    { name: 'no-cycles', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'no-folder-cycles',
      comment: 'folders import each other in one direction; the folder above is for what uses those below',
      severity: 'error',
      scope: 'folder',
      from: {
        path: '^(api|engine|runtime|kube|source|apply|client|controller|webhook|dashboard|plugin|tools)',
      },
      to: { circular: true },
    },
    { name: 'resolvable', severity: 'error', from: {}, to: { couldNotResolve: true } },
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.js'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default'],
    },
  },
};
