import { defineConfig } from 'oxlint';

const PURE = 'api/ and engine/ are pure: take it as a parameter (docs/development/design.md)';
const IMPURE_GLOBALS = [
  'process',
  'fetch',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
];

/** Beyond the categories that are on as a whole. */
const ALSO = [
  'eqeqeq',
  'no-array-constructor',
  'no-console',
  'no-empty',
  'no-var',
  'prefer-const',
  'prefer-rest-params',
  'prefer-spread',
  'typescript/ban-ts-comment',
  'typescript/consistent-type-imports',
  'typescript/no-deprecated',
  'typescript/no-dynamic-delete',
  'typescript/no-empty-object-type',
  'typescript/no-explicit-any',
  'typescript/no-invalid-void-type',
  'typescript/no-misused-promises',
  'typescript/no-non-null-assertion',
  'typescript/no-require-imports',
  'typescript/no-unnecessary-condition',
  'typescript/no-unsafe-argument',
  'typescript/no-unsafe-assignment',
  'typescript/no-unsafe-call',
  'typescript/no-unsafe-function-type',
  'typescript/no-unsafe-member-access',
  'typescript/no-unsafe-return',
  'typescript/only-throw-error',
  'typescript/prefer-promise-reject-errors',
  'typescript/prefer-reduce-type-parameter',
  'typescript/prefer-return-this-type',
  'typescript/related-getter-setter-pairs',
  'typescript/require-await',
  'typescript/unified-signatures',
  'typescript/use-unknown-in-catch-callback-variable',
];

const RAW_POLICY = {
  selector:
    ':matches(MemberExpression[property.name=/^(sync|failure)Policy$/], ObjectPattern > Property[key.name=/^(sync|failure)Policy$/])',
  message: 'Read it with policyOf of engine/objects/policy.ts, which knows the defaults.',
};
const VERSION_FIELDS = '/^(lastAttempted|lastSuccessful|lastHealthy|probation|stranded|unfinished)$/';
const RAW_VERSION = {
  selector: `:matches(MemberExpression[property.type="Identifier"][property.name=${VERSION_FIELDS}], ObjectPattern > Property[key.name=${VERSION_FIELDS}])`,
  message: 'Ask api/version.ts, which has the phases of a version and selectors such as appliedVersion.',
};
const CLOCK = { selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: PURE };

export default defineConfig({
  plugins: ['typescript'],
  // ESLint's own rules, for the one that oxlint does not have.
  jsPlugins: [{ name: 'eslint-js', specifier: 'oxlint-plugin-eslint' }],
  categories: { correctness: 'error', suspicious: 'error' },
  options: { typeAware: true, typeCheck: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['node_modules', 'dist', '**/*.js', '**/*.cjs'],
  rules: {
    ...Object.fromEntries(ALSO.map((rule) => [rule, 'error'])),
    'typescript/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
    'typescript/restrict-plus-operands': [
      'error',
      {
        allowAny: false,
        allowBoolean: false,
        allowNullish: false,
        allowNumberAndString: false,
        allowRegExp: false,
      },
    ],
    'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
    'typescript/return-await': ['error', 'error-handling-correctness-only'],
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    // The compiler's noImplicitReturns knows which switches are exhaustive.
    'typescript/consistent-return': 'off',
    // Objects of Kubernetes come in as `unknown`, and are taken for what their schema has checked.
    'typescript/no-unsafe-type-assertion': 'off',
    'no-unsafe-optional-chaining': 'off',
    'no-shadow': 'off',
    // Terminals and hostile input are full of them.
    'no-control-regex': 'off',
    'no-misleading-character-class': 'off',
  },
  overrides: [
    {
      // Clock, randomness and I/O come in from the programs. What can be imported, .dependency-cruiser.cjs holds back.
      files: ['api/**', 'engine/**'],
      rules: {
        'no-restricted-globals': ['error', ...IMPURE_GLOBALS.map((name) => ({ name, message: PURE }))],
        'no-restricted-properties': [
          'error',
          { object: 'Date', property: 'now', message: PURE },
          { object: 'Math', property: 'random', message: PURE },
          { object: 'crypto', property: 'randomUUID', message: PURE },
          { property: 'getRandomValues', message: PURE },
        ],
        'eslint-js/no-restricted-syntax': ['error', CLOCK, RAW_POLICY, RAW_VERSION],
      },
    },
    {
      files: ['{runtime,kube,source,apply,webhook,dashboard}/**'],
      rules: { 'eslint-js/no-restricted-syntax': ['error', RAW_VERSION] },
    },
    {
      files: ['controller/**', 'client/**', 'plugin/**'],
      rules: { 'eslint-js/no-restricted-syntax': ['error', RAW_POLICY, RAW_VERSION] },
    },
    {
      // These write the fields of the versions.
      files: ['engine/{status,rollout,migrate}/**'],
      rules: { 'eslint-js/no-restricted-syntax': ['error', CLOCK, RAW_POLICY] },
    },
    {
      // These write the fields, or read that of a webhook.
      files: [
        'plugin/apply/{print,settings}.ts',
        'plugin/import/folder/root.ts',
        'plugin/install/fromGit.ts',
        'plugin/doctor/webhookChecks.ts',
      ],
      rules: { 'eslint-js/no-restricted-syntax': ['error', RAW_VERSION] },
    },
    {
      // These define, check or write the fields.
      files: ['engine/admission/**', 'engine/import/**'],
      rules: { 'eslint-js/no-restricted-syntax': ['error', CLOCK, RAW_VERSION] },
    },
    {
      // These are the readers. The policy has a field `stranded` too.
      files: ['api/**', 'engine/objects/policy.ts'],
      rules: { 'eslint-js/no-restricted-syntax': ['error', CLOCK] },
    },
    {
      files: ['test/**'],
      rules: {
        // Vitest reads from the first parameter what a hook asks for.
        'no-empty-pattern': 'off',
        'typescript/require-array-sort-compare': 'off',
      },
    },
    {
      // Dashboards in the newer format need Grafana 12.
      files: ['tools/generate/{fleetDashboard,releaseDashboard,panels}.ts'],
      rules: { 'typescript/no-deprecated': 'off' },
    },
    {
      // Programs that people read in a terminal.
      files: ['test/**', 'tools/**'],
      rules: { 'no-console': 'off' },
    },
  ],
});
