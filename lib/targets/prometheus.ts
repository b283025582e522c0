import { z } from 'zod';

import { parseHostPort } from '#lib/model/targets/host-port.ts';
import { formatDuration, parseDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { requestOnce } from '#lib/runtime/network/request-once.ts';
import type { Answer } from '#lib/runtime/network/request-once.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { isLabelName } from '#lib/model/series/labels.ts';
import type { Frozen } from '#lib/model/frozen.ts';

import { accessOf, settingsOf } from './credentials.ts';
import type { Credentials } from './credentials.ts';

/** A scrape target of a Prometheus server, with the settings to scrape it ourselves. */
export const prometheusTarget = z.object({
  pool: z.string(),
  scheme: z.enum(['http', 'https']),
  /** `host:port`, or `host` alone for the scheme's default port. */
  address: z.string(),
  path: z.string(),
  params: z.record(z.string(), z.array(z.string())),
  /** After relabeling, with `job` and `instance`. */
  labels: z.record(z.string(), z.string()),
  intervalMs: z.number(),
  timeoutMs: z.number(),
});
export type PrometheusTarget = Frozen<z.infer<typeof prometheusTarget>>;

/** A running Prometheus server, as its API describes it. */
export interface SeenPrometheus {
  /** Path prefix: empty, or for example `/prometheus`. */
  readonly prefix: string;
  readonly version: string;
  readonly targets: readonly PrometheusTarget[];
  /** Targets that can't be scraped here, each with the reason. */
  readonly leftOut: readonly string[];
}

const BUILD = '/api/v1/status/buildinfo';
const TARGETS = '/api/v1/targets?state=active';
const TIMEOUT_MS = 5000;
/** 3 KB for each of the targets that we accept. */
const MAX_BYTES = 16 * 1024 * 1024;
/** Beyond this many targets, converting them would hold up the pages for more than a second. */
const MAX_TARGETS = 5000;
/** Labels and URL parameters of one target. */
const MAX_LABELS = 50;
const INTERVAL_MS = 60_000;
const MIN_INTERVAL_MS = 1000;
/** Maximum length of a Prometheus server's text in an error message. */
const SHOWN = 100;
const LEFT_OUT_SHOWN = 20;
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/** Prometheus documentation, "HTTP API": build information, targets. Intervals are included since 2.31. */
const buildAnswer = z.object({ status: z.literal('success'), data: z.object({ version: z.string() }) });
const targetsAnswer = z.object({
  status: z.literal('success'),
  data: z.object({ activeTargets: z.array(z.looseObject({ scrapeUrl: z.string() })) }),
});
const listedTargets = z.array(
  z.object({
    labels: z.record(z.string(), z.string()),
    scrapePool: z.string().default(''),
    scrapeUrl: z.string(),
    scrapeInterval: z.string().default(''),
    scrapeTimeout: z.string().default(''),
  }),
);

type Listed = z.infer<typeof listedTargets>[number];

/** A fixed order: a server may list the same targets in another order each time. */
const sortedBy = <T>(all: readonly T[], textOf: (item: T) => string): T[] =>
  all
    .map((item) => ({ item, text: textOf(item) }))
    .toSorted((a, b) => Number(a.text > b.text) - Number(a.text < b.text))
    .map(({ item }) => item);

/** Replaces a loopback address by the host of the Prometheus server, unless that is local, too. */
const seenFromHere = (url: URL, prometheusHost: string): string => {
  if (!LOOPBACK.test(url.hostname) || LOOPBACK.test(prometheusHost)) return url.host;
  return url.port === '' ? prometheusHost : `${prometheusHost}:${url.port}`;
};

/** Converts a listed target, or returns why it can't be scraped here. */
const targetOf = (listed: Listed, prometheusHost: string): PrometheusTarget | string => {
  const url = URL.parse(listed.scrapeUrl);
  if (url === null || !/^https?:$/.test(url.protocol))
    return `${(listed.labels.instance ?? listed.scrapePool).slice(0, SHOWN)}: its URL is not an http address`;
  const address = parseHostPort(seenFromHere(url, prometheusHost));
  if (!address.ok) return address.error;
  const label = Object.keys(listed.labels).find((name) => !isLabelName(name));
  if (label !== undefined) return `${address.address}: label name "${label.slice(0, SHOWN)}" is not valid`;
  if (Object.keys(listed.labels).length + url.searchParams.size > MAX_LABELS)
    return `${address.address}: it has more than ${MAX_LABELS} labels and URL parameters`;
  const intervalMs = Math.max(MIN_INTERVAL_MS, parseDuration(listed.scrapeInterval) ?? INTERVAL_MS);
  const names = [...new Set(url.searchParams.keys())];
  return {
    pool: listed.scrapePool === '' ? (listed.labels.job ?? '') : listed.scrapePool,
    scheme: url.protocol === 'https:' ? 'https' : 'http',
    address: address.address,
    path: url.pathname,
    params: Object.fromEntries(names.map((name) => [name, url.searchParams.getAll(name)])),
    // Labels that begin with __ would set the URL again.
    labels: Object.fromEntries(Object.entries(listed.labels).filter(([name]) => !name.startsWith('__'))),
    intervalMs,
    timeoutMs: Math.min(intervalMs, parseDuration(listed.scrapeTimeout) ?? 10_000),
  };
};

const jsonOf = (answer: Answer): unknown => {
  if (!answer.ok || answer.status !== 200) return null;
  try {
    return JSON.parse(new TextDecoder().decode(answer.body));
  } catch {
    return null;
  }
};

/**
 * Detects a Prometheus server and reads its scrape targets.
 * @param prefixes possible path prefixes, tried in this order
 * @returns null if there is no Prometheus server
 */
export const detectPrometheus = async (
  get: (path: string) => Promise<Answer>,
  host: string,
  prefixes: readonly string[],
): Promise<SeenPrometheus | null> => {
  for (const prefix of prefixes) {
    const build = buildAnswer.safeParse(jsonOf(await get(`${prefix}${BUILD}`)));
    if (!build.success) continue;
    const answer = targetsAnswer.safeParse(jsonOf(await get(`${prefix}${TARGETS}`)));
    if (!answer.success) continue;
    const all = sortedBy(answer.data.data.activeTargets, ({ scrapeUrl }) => scrapeUrl);
    const listed = listedTargets.safeParse(all.slice(0, MAX_TARGETS));
    if (!listed.success) continue;
    const read = listed.data.map((target) => targetOf(target, host));
    const beyond = all.length - listed.data.length;
    return {
      prefix,
      version: build.data.data.version,
      targets: sortedBy(
        read.filter((target) => typeof target !== 'string'),
        (target) => JSON.stringify([target.pool, target.address, target]),
      ),
      leftOut: [
        ...(beyond === 0 ? [] : [`${beyond} beyond the first ${MAX_TARGETS}`]),
        ...read.filter((target) => typeof target === 'string').toSorted(),
      ].slice(0, LEFT_OUT_SHOWN),
    };
  }
  return null;
};

interface Server {
  readonly scheme: string;
  readonly address: string;
  readonly path: string;
  readonly credentials?: Credentials | undefined;
}

/** Reads the scrape targets of a known Prometheus server. */
export const readPrometheus = async (
  { scheme, address, path, credentials }: Server,
  connector: Connector,
  now: () => Ms,
): Promise<SeenPrometheus | null> => {
  const access = accessOf(credentials);
  const headers = await connector.headers(access);
  const agent = connector.agent({}, access);
  const base = `${scheme}://${address}`;
  const get = (path: string): Promise<Answer> =>
    requestOnce(
      { method: 'GET', body: null, headers, url: base + path, timeoutMs: TIMEOUT_MS, maxBytes: MAX_BYTES },
      agent,
      now,
    );
  try {
    return await detectPrometheus(get, new URL(base).hostname, [path === '/' ? '' : path]);
  } finally {
    void agent.destroy();
  }
};

/**
 * The `scrape_configs` for targets of a Prometheus server. Targets with the same settings share a job.
 * @param server its credentials are used to scrape itself, and go to no other target
 */
export const scrapeConfigs = (
  name: string,
  targets: readonly PrometheusTarget[],
  server?: Server,
): object[] => {
  const originOf = ({ scheme, address }: Server): string | undefined =>
    URL.parse(`${scheme}://${address}`)?.origin;
  const loginFor = (target: PrometheusTarget): object =>
    server?.credentials !== undefined && originOf(target) === originOf(server)
      ? settingsOf(server.credentials)
      : {};
  const alike = Map.groupBy(targets, (target) => {
    const { pool, scheme, path, params, intervalMs, timeoutMs } = target;
    return JSON.stringify([pool, scheme, path, params, intervalMs, timeoutMs, loginFor(target)]);
  });
  const used = new Set<string>();
  const counts = new Map<string, number>();
  /** A pool may have the name that the second job of another one would get. */
  const nameOf = (job: string): string => {
    let count = counts.get(job) ?? 1;
    while (used.has(count === 1 ? job : `${job} ${count}`)) count += 1;
    counts.set(job, count);
    const unique = count === 1 ? job : `${job} ${count}`;
    used.add(unique);
    return unique;
  };
  return [...alike.values()].flatMap((list) => {
    const [first] = list;
    if (first === undefined) return [];
    return [
      {
        job_name: nameOf(`${name}/${first.pool}`),
        scheme: first.scheme,
        ...loginFor(first),
        metrics_path: first.path,
        params: first.params,
        scrape_interval: formatDuration(first.intervalMs),
        scrape_timeout: formatDuration(first.timeoutMs),
        // Prometheus could parse the response, whatever its content type.
        fallback_scrape_protocol: 'PrometheusText0.0.4',
        static_configs: list.map(({ address, labels }) => ({ targets: [address], labels })),
      },
    ];
  });
};
