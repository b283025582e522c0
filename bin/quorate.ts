#!/usr/bin/env node
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';

import {
  enableFeatures,
  INGESTION_FEATURES,
  PERMANENT_FEATURES,
  PROMQL_FEATURES,
} from '#lib/query/promql/features.ts';
import { builtCommit, DIST, VERSION } from '#lib/runtime/installation.ts';
import { NODE_FLAGS } from '#lib/runtime/node-flags.ts';

import { become } from './become.js';

// Each command imports what it needs, because `serve` should start quickly.

const DEFAULT_URL = 'http://127.0.0.1:9320';
const USAGE = `quorate [serve]              start the dashboard
  --listen HOST:PORT           where to listen; 127.0.0.1:9320. People log in if other machines can reach it
  --data DIR                   where everything is kept; ./data
  --config FILE                a quorate.yml or prometheus.yml
  --demo                       start the sample cluster beside it
  --insecure                   let everybody who reaches it change everything, without accounts
  --enable-feature NAME,…      optional parts, by Prometheus's names; also for checks of rules:
                               ${[...PROMQL_FEATURES, ...INGESTION_FEATURES].join(',\n                               ')}
  --web.cors.origin REGEX      let pages of these sites query metrics; by default, none may
  --web.enable-admin-api       allow /api/v1/admin/tsdb to delete samples
  --no-web.enable-lifecycle    don't reload the configuration by POST /-/reload
quorate check-config FILE      check a configuration file; with --url, also which scrape targets would change there
quorate check-rules FILE…      check rule files
quorate test-rules FILE…       run unit tests of rules, in Prometheus's format
quorate backup FILE            write all data of a running instance to a new file; with --data, of a stopped one
quorate restore FILE           replace all data of a running instance, which restarts; with --data, of a stopped one
quorate status                 show the status of a running instance
quorate demo list|heal|stop    the sample cluster's processes and faults; heal all faults; end it
quorate demo fault KIND NODE [PEER] [both|to|from] [VALUE]
                               kill, stop, continue, restart, partition, slow and skew (ms), drop (%), disk-full
                               kill, stop, restart … a process, or cut a link (PEER may be monitor)
quorate version              also --version
  --url URL                    the running dashboard; ${DEFAULT_URL}. If it has accounts, set QUORATE_TOKEN to an API token`;

const fail = (message: string, code = 1): never => {
  console.error(`quorate: ${message}`);
  process.exit(code);
};

/**
 * By default, glibc keeps much of the memory that threads free: half a gigabyte after some hours of large bodies.
 * Fewer arenas and fixed thresholds return large buffers to the system right away (mallopt(3)). Those of a usual request
 * or journal record are used again, because new memory costs more than what is done with them.
 */
const GLIBC_MEMORY = {
  MALLOC_ARENA_MAX: '2',
  MALLOC_MMAP_THRESHOLD_: String(2 * 1024 * 1024),
  MALLOC_TRIM_THRESHOLD_: String(64 * 1024 * 1024),
};
/** Node keeps the compiled code of packages such as Next.js here, so that they load faster. Without write access, it does without. */
const COMPILED = path.join(DIST, 'cache');

const serve = (options: {
  listen: string;
  data: string | undefined;
  config: string | undefined;
  demo: boolean;
  insecure: boolean;
  features: readonly string[];
  corsOrigin: string;
  adminApi: boolean;
  lifecycle: boolean;
}): void => {
  if (Number(process.versions.node.split('.')[0]) < 24)
    fail(
      `Node ${process.versions.node} is too old; run it by "npm run up" or "npm start", which bring Node 24`,
    );
  const parts = /^(.*):(\d{1,5})$/.exec(options.listen);
  if (parts?.[1] === undefined || parts[2] === undefined || Number(parts[2]) > 65_535)
    return fail(`--listen: "${options.listen}" isn’t a valid HOST:PORT. Example: 127.0.0.1:9320`);
  if (builtCommit() === null) fail('it isn’t built yet; run "npm run build"');
  const env = {
    ...GLIBC_MEMORY,
    NODE_COMPILE_CACHE: COMPILED,
    ...process.env,
    NODE_ENV: 'production' as const,
    NEXT_TELEMETRY_DISABLED: '1',
    QUORATE_LISTEN: options.listen,
    QUORATE_INSECURE: options.insecure ? '1' : '0',
    ...(options.data === undefined ? {} : { QUORATE_DATA: path.resolve(options.data) }),
    ...(options.config === undefined ? {} : { QUORATE_CONFIG: path.resolve(options.config) }),
    ...(options.demo ? { QUORATE_DEMO: '1' } : {}),
    QUORATE_FEATURES: options.features.join(','),
    QUORATE_CORS_ORIGIN: options.corsOrigin,
    QUORATE_ADMIN_API: options.adminApi ? '1' : '0',
    QUORATE_LIFECYCLE: options.lifecycle ? '1' : '0',
  };
  become(process.execPath, [...NODE_FLAGS, path.join(DIST, 'server.js')], env);
};

/** @returns the pattern if it is a regular expression; otherwise, the process ends */
const validOrigin = async (pattern: string): Promise<string> => {
  if (pattern === '') return pattern;
  const { compileRegex } = await import('#lib/model/regex.ts');
  const compiled = compileRegex(pattern);
  return 'test' in compiled ? pattern : fail(`--web.cors.origin: ${compiled.error}`);
};

const count = (all: readonly unknown[], noun: string): string =>
  `${all.length} ${noun}${all.length === 1 ? '' : 's'}`;

const checkConfig = async (file: string, url: string | undefined): Promise<number> => {
  const { problemText } = await import('#lib/config/config.ts');
  const { loadConfig } = await import('#lib/config/load.ts');
  let text = '';
  try {
    text = await readFile(file, 'utf8');
  } catch (cause) {
    return fail(`${file} cannot be read: ${cause instanceof Error ? cause.message : String(cause)}`);
  }
  const loaded = loadConfig(text, file);
  const found = loaded.ok ? loaded.warnings : loaded.problems;
  for (const problem of found)
    console.error(`${loaded.ok && !problem.failsCheck ? 'warning: ' : ''}${problemText(problem)}`);
  if (!loaded.ok) return 1;
  if (found.some(({ failsCheck }) => failsCheck))
    return fail(`the server would start with ${file}, but can’t notify as it says`);
  const { clusters, heartbeats, scrapes } = loaded.config;
  console.log(
    `${file} is valid: ${count(clusters, 'cluster')}, ${count(heartbeats, 'heartbeat job')}, ${count(scrapes, 'scrape job')}.`,
  );
  if (url === undefined) return 0;
  const { call } = await import('./client.ts');
  const { configChanges } = await import('./config-changes.ts');
  const changes = await configChanges(loaded.config, (path) => call(url, path));
  console.log(
    changes.length === 0
      ? `The targets of ${url} would stay as they are.`
      : `What would change at ${url}:\n${changes.join('\n')}`,
  );
  return 0;
};

const main = async (): Promise<number> => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    allowNegative: true,
    options: {
      listen: { type: 'string', default: '127.0.0.1:9320' },
      data: { type: 'string' },
      config: { type: 'string' },
      demo: { type: 'boolean', default: false },
      insecure: { type: 'boolean', default: false },
      url: { type: 'string' },
      'enable-feature': { type: 'string', multiple: true, default: [] },
      'web.cors.origin': { type: 'string', default: '' },
      'web.enable-admin-api': { type: 'boolean', default: false },
      'web.enable-lifecycle': { type: 'boolean', default: true },
      version: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const [command = 'serve', ...rest] = values.version ? ['version'] : positionals;
  const features = values['enable-feature'].flatMap((names) => names.split(','));
  const known: readonly string[] = [
    ...PROMQL_FEATURES,
    ...INGESTION_FEATURES,
    ...PERMANENT_FEATURES,
    'search-api',
  ];
  const unknown = features.filter((name) => !known.includes(name));
  if (unknown.length > 0) console.error(`quorate: --enable-feature: unknown: ${unknown.join(', ')}`);
  enableFeatures(features);
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  switch (command) {
    case 'serve':
      serve({
        listen: values.listen,
        data: values.data,
        config: values.config,
        demo: values.demo,
        insecure: values.insecure,
        features,
        corsOrigin: await validOrigin(values['web.cors.origin']),
        adminApi: values['web.enable-admin-api'],
        lifecycle: values['web.enable-lifecycle'],
      });
      return 1;
    case 'check-config':
      return rest[0] === undefined ? fail('check-config needs a file') : checkConfig(rest[0], values.url);
    case 'check-rules':
      if (rest.length === 0) return fail('check-rules needs a rule file');
      return (await import('./rules.ts')).checkRules(rest);
    case 'test-rules':
      if (rest.length === 0) return fail('test-rules needs a file of unit tests');
      return (await import('./rules.ts')).testRules(rest);
    case 'backup':
    case 'restore': {
      if (rest[0] === undefined) return fail(`${command} needs a file`);
      if (values.data !== undefined && values.url !== undefined)
        return fail('give --data or --url, not both');
      const place =
        values.data === undefined
          ? { url: values.url ?? DEFAULT_URL }
          : { folder: path.resolve(values.data) };
      return (await import('./backup.ts'))[command](rest[0], place);
    }
    case 'version':
      console.log(`quorate ${VERSION} (${builtCommit() ?? 'not built'})`);
      return 0;
    case 'status':
    case 'demo':
      return (await import('./client.ts')).callServer(values.url ?? DEFAULT_URL, command, rest);
    default:
      console.error(USAGE);
      return fail(`there is no command "${command}"`, 2);
  }
};

main().then(
  (code) => {
    process.exitCode = code;
  },
  (cause: unknown) => fail(cause instanceof Error ? cause.message : String(cause), 2),
);
