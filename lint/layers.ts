/** A folder of `lib/` and its import rules. The lint configuration and its test are both derived from `LAYERS`. */
export interface Layer {
  /** Path under `lib/`. A nested folder with its own entry follows that entry instead. */
  readonly folder: string;
  /** No Node, clock, randomness or network access: time and responses are passed as arguments. */
  readonly isPure: boolean;
}

const pure = (...folders: string[]): Layer[] => folders.map((folder) => ({ folder, isPure: true }));
const effectful = (...folders: string[]): Layer[] => folders.map((folder) => ({ folder, isPure: false }));

/**
 * A folder may import only the folders listed before it. The top-level folder of a feature holds its pure domain
 * logic; its `service` folder runs it: loops, storage, network.
 */
export const LAYERS: readonly Layer[] = [
  ...pure(
    'model',
    'messages',
    'events',
    'query',
    'metrics',
    'traces',
    'logs',
    'consensus',
    'systems',
    'detection',
    'diagnosis',
    'alerting',
    'dashboards',
    'infrastructure',
  ),
  ...effectful('runtime', 'runtime/network', 'storage', 'discovery', 'config'),
  ...effectful('events/service', 'metrics/scrape', 'metrics/service', 'query/service', 'traces/service'),
  ...effectful('logs/service', 'detection/service'),
  ...effectful('infrastructure/service'),
  ...effectful(
    'diagnosis/service',
    'alerting/service',
    'targets',
    'embeds',
    'accounts',
    'dashboards/service',
    'engine',
  ),
  ...effectful('api'),
];

/** The only part of the API that browser code may import: schemas, and the types of all routes. */
const BROWSER_API = [
  'api/client.ts',
  'api/schema.ts',
  'api/schema-accounts.ts',
  'api/schema-alerts.ts',
  'api/schema-embed.ts',
  'api/schema-incidents.ts',
  'api/schema-infrastructure.ts',
  'api/schema-logs.ts',
  'api/schema-objectives.ts',
  'api/schema-rules.ts',
  'api/schema-search.ts',
  'api/schema-settings.ts',
  'api/schema-traces.ts',
  'api/schema-watchdogs.ts',
];

/** What components may import from `lib/`. */
const UI_IMPORTS = [
  'model',
  'messages',
  'view',
  'consensus/role-history.ts',
  'consensus/successions.ts',
  'dashboards',
  'diagnosis/places.ts',
  'diagnosis/incident-events.ts',
  ...BROWSER_API,
];

/** Exceptions to the no-Node rule of pure folders: stored data is compressed, and relabeling needs MD5. */
const NODE_ALLOWED: Readonly<Record<string, readonly string[]>> = {
  metrics: ['node:zlib', 'node:crypto'],
  traces: ['node:zlib'],
};

type Rule = readonly ['error', ...unknown[]];
export interface Override {
  readonly files: readonly string[];
  readonly excludeFiles: readonly string[];
  readonly rules: Readonly<Record<string, Rule>>;
}

const allow = (paths: readonly string[]): string[] =>
  paths.flatMap((path) => (path.endsWith('.ts') ? [`!#lib/${path}`] : [`!#lib/${path}`, `!#lib/${path}/**`]));

const PURE_RULES: Override['rules'] = {
  'no-restricted-properties': [
    'error',
    { object: 'Date', property: 'now' },
    { object: 'Math', property: 'random' },
    { object: 'performance', property: 'now' },
  ],
  'no-restricted-globals': ['error', 'fetch', 'process', 'setTimeout', 'setInterval', 'setImmediate'],
};

const TESTS = ['**/*.test.ts', '**/contract.ts'];

/** Nested folders with their own entry. */
const innerOf = (folder: string): string[] =>
  LAYERS.flatMap((layer) => (layer.folder.startsWith(`${folder}/`) ? `lib/${layer.folder}/**` : []));

const overrideOf = ({ folder, isPure }: Layer, place: number): Override => {
  const above = LAYERS.slice(0, place).map((layer) => layer.folder);
  const below = LAYERS.slice(place + 1).map((layer) => layer.folder);
  const groups: {
    group: string[];
    message: string;
    allowTypeImports?: boolean;
    importNames?: string[];
  }[] = [
    {
      group: ['#lib/**', ...allow([folder, ...above]), ...below.flatMap((name) => [`#lib/${name}/**`])],
      message: `lib/${folder} may import only what stands above it in lint/layers.ts`,
    },
    {
      group: ['#components/**', '#demo/**', '#bench/**', ...(folder === 'engine' ? ['!#demo/host.ts'] : [])],
      message: 'lib imports lib only',
    },
  ];
  if (folder !== 'runtime/network') {
    const message =
      'connections are opened by lib/runtime/network/connector.ts, which refuses blocked addresses';
    groups.push(
      { group: ['undici', 'node:net', 'node:tls', 'node:dgram'], message, allowTypeImports: true },
      {
        group: ['node:http', 'node:https', 'node:http2'],
        message,
        importNames: ['request', 'get', 'connect'],
      },
    );
  }
  if (isPure)
    groups.push({
      group: ['node:*', ...(NODE_ALLOWED[folder] ?? []).map((name) => `!${name}`)],
      message: 'this folder is pure: no Node',
    });
  return {
    files: [`lib/${folder}/**`],
    excludeFiles: [...TESTS, ...innerOf(folder)],
    rules: {
      'no-restricted-imports': [
        'error',
        { patterns: [{ regex: '^\\.\\./\\.\\./', message: 'across folders write #lib/…' }, ...groups] },
      ],
      ...(isPure ? PURE_RULES : {}),
    },
  };
};

/** The lint overrides for all layers, `lib/view`, `components` and `app`. */
export const layerOverrides = (): Override[] => [
  ...LAYERS.map(overrideOf),
  {
    files: ['lib/view/api.ts'],
    excludeFiles: [],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            { regex: '.', message: 'browsers run this file: it imports only types', allowTypeImports: true },
          ],
        },
      ],
    },
  },
  {
    files: ['lib/view/**'],
    excludeFiles: TESTS,
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              group: ['#lib/**', ...allow(['view', 'model', 'messages', ...BROWSER_API])],
              message: 'what the browser runs knows DTOs, messages and formats only',
            },
            { group: ['node:*', '#demo/**', '#components/**'] },
          ],
        },
      ],
    },
  },
  {
    files: ['components/**'],
    excludeFiles: [],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            { regex: '^\\.\\./' },
            {
              group: ['#lib/**', ...allow(UI_IMPORTS)],
              message: 'components know DTOs, words and formats only',
            },
            { group: ['node:*', '#demo/**'] },
          ],
        },
      ],
    },
  },
  {
    files: ['app/**'],
    excludeFiles: [],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            { regex: '^\\.\\./' },
            {
              group: ['#lib/**', ...allow(['api', 'messages', 'model'])],
              message: 'app is thin: it asks lib/engine/api',
            },
            { group: ['node:*', '#demo/**'] },
          ],
        },
      ],
    },
  },
];
