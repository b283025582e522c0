import { once } from 'node:events';

import { createExpositionCache } from '#lib/metrics/exposition/cache.ts';
import { parseHostPort, toHostPort } from '#lib/model/targets/host-port.ts';
import { runSync } from '#lib/model/task.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { requestOnce } from '#lib/runtime/network/request-once.ts';
import type { Answer } from '#lib/runtime/network/request-once.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { missingAccess } from './missing-access.ts';
import type { MissingAccess } from './missing-access.ts';
import { detectPrometheus } from './prometheus.ts';
import type { SeenPrometheus } from './prometheus.ts';
import type { DetectedSystem } from './detect-system.ts';
import { detectSystem } from './detect-system.ts';
import type { AddedTarget } from './added-targets.ts';

/** A way to monitor an address. */
export interface Finding {
  readonly kind: AddedTarget['kind'];
  /** The name that the cluster must have; absent: any. */
  readonly name?: string;
  readonly path: string;
  /** Facts for the user, such as versions, counts or times. Not a sentence. */
  readonly what: string;
  readonly members: readonly { readonly node: string; readonly address: string }[];
}

export interface AddressReport {
  readonly address: string;
  readonly scheme: 'http' | 'https';
  readonly found: readonly Finding[];
  /** The HTTP status of the address itself; null if it didn't respond. */
  readonly status: number | null;
  readonly error: string | null;
  readonly missing?: MissingAccess | undefined;
  readonly elapsedMs: Ms;
}

const TIMEOUT_MS = 5000;
const MAX_BYTES = 8 * 1024 * 1024;
const NO_LIMITS = { samples: 0, labels: 0, labelNameBytes: 0, labelValueBytes: 0 } as const;
/** Common liveness paths, tried if no path was given. The address itself comes first. */
const LIVENESS_PATHS = ['/', '/heartbeat', '/healthz', '/health', '/livez', '/-/healthy'] as const;

/** Parses an address such as `10.0.0.1:2379`, `http://host:9100/metrics` or `[::1]:8080`; null if it is invalid. */
export const parseAddress = (text: string): URL | null => {
  const trimmed = text
    .trim()
    .replace(/^(?:tcp|redis):\/\//i, 'http://')
    .replace(/^(?:tls|rediss):\/\//i, 'https://');
  const url = URL.parse(/^https?:\/\//i.test(trimmed) ? trimmed : `http://${trimmed}`);
  return url === null || !parseHostPort(url.host).ok || url.username !== '' || url.password !== ''
    ? null
    : url;
};

/** Counts the samples and metrics of an exposition; null if the response isn't one. */
const countSamples = (answer: Extract<Answer, { ok: true }>): { samples: number; metrics: number } | null => {
  if (answer.status !== 200 || /html|json/.test(answer.contentType)) return null;
  const names = new Set<string>();
  let count = 0;
  const cache = createExpositionCache(
    {
      add: (labels) => {
        names.add(labels.__name__ ?? '');
        return (count += 1);
      },
    },
    NO_LIMITS,
  );
  const parsed = runSync(cache.scrape(answer.body));
  return parsed.ok && count > 0 ? { samples: count, metrics: names.size } : null;
};

const portStateOf = (url: URL, connector: Connector): Promise<'open' | 'closed' | 'silent'> => {
  const socket = connector.tcp(url.hostname, Number(url.port || (url.protocol === 'https:' ? 443 : 80)));
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  return once(socket, 'connect', { signal })
    .then(
      () => 'open' as const,
      () => (signal.aborted ? 'silent' : 'closed'),
    )
    .finally(() => socket.destroy());
};

/**
 * Detects how an address can be monitored: as a consensus system, a Prometheus server, an exporter, an HTTP
 * heartbeat, or at least an open port. Sends a handful of small requests, each once.
 */
export const probeAddress = async (
  url: URL,
  connector: Connector,
  now: () => Ms,
  access = OPEN_ACCESS,
): Promise<AddressReport> => {
  const began = now();
  const agent = connector.agent({}, access);
  const headers = await connector.headers(access);
  const scheme = url.protocol === 'https:' ? 'https' : 'http';
  const address = toHostPort(
    `${url.hostname}:${url.port === '' ? (scheme === 'https' ? '443' : '80') : url.port}`,
  );
  const base = `${scheme}://${address}`;
  const get = (path: string): Promise<Answer> =>
    requestOnce(
      {
        method: 'GET',
        body: null,
        headers,
        url: `${base}${path}`,
        timeoutMs: TIMEOUT_MS,
        maxBytes: MAX_BYTES,
      },
      agent,
      now,
    );
  const given = `${url.pathname}${url.search}`;
  const metricsPath = given === '/' ? '/metrics' : given;
  const livenessPaths = given === '/' ? LIVENESS_PATHS : [given];
  try {
    const [first, portState] = await Promise.all([get(given), portStateOf(url, connector)]);
    const member = { scheme, address, access } as const;
    let wanted: MissingAccess | undefined;
    // Where even connecting takes too long, asking for each system would only prolong the wait.
    const detecting =
      first.ok || portState !== 'silent'
        ? detectSystem(member, first.ok, connector, now, (missing) => (wanted = missing))
        : [];
    const port: Finding = { kind: 'tcp', path: '/', what: address, members: [] };
    if (!first.ok) {
      const isListening = portState === 'open';
      const found = (await detecting).map(systemFinding);
      const error = found.length === 0 ? first.error : null;
      if (error === null || isListening) found.push(port);
      const missing = error !== null && isListening ? (missingAccess([error]) ?? wanted) : undefined;
      return { address, scheme, found, status: null, error, missing, elapsedMs: now() - began };
    }
    const [systems, prometheus, metrics, ...alive] = await Promise.all([
      detecting,
      detectPrometheus(get, url.hostname, prefixesOf(url)),
      given === metricsPath ? first : get(metricsPath),
      ...livenessPaths.map((path) => (path === given ? first : get(path))),
    ]);
    const found = [
      ...systems.map(systemFinding),
      ...prometheusFinding(prometheus),
      ...exporterFinding(metrics, metricsPath),
      ...livenessFindings(alive, livenessPaths),
      port,
    ];
    const errors = [first, metrics].map((answer) => (answer.ok ? `HTTP ${answer.status}` : answer.error));
    const missing = systems.length > 0 ? undefined : (missingAccess(errors) ?? wanted);
    return { address, scheme, found, status: first.status, error: null, missing, elapsedMs: now() - began };
  } finally {
    void agent.destroy();
  }
};

const systemFinding = ({ system, name, facts, members }: DetectedSystem): Finding => ({
  kind: system,
  ...(name === undefined ? {} : { name }),
  path: '/',
  what: facts,
  members,
});

/** Possible path prefixes: none, or the path of the address. */
const prefixesOf = (url: URL): string[] => [...new Set(['', url.pathname.replace(/\/+$/, '')])];

const prometheusFinding = (seen: SeenPrometheus | null): Finding[] =>
  seen === null
    ? []
    : [
        {
          kind: 'prometheus',
          path: seen.prefix === '' ? '/' : seen.prefix,
          what: `Prometheus ${seen.version}`,
          members: seen.targets.map(({ pool, address }) => ({ node: pool, address })),
        },
      ];

const exporterFinding = (answer: Answer, path: string): Finding[] => {
  const counted = answer.ok ? countSamples(answer) : null;
  return counted === null
    ? []
    : [
        {
          kind: 'exporter',
          path,
          what: `${counted.samples} samples, ${counted.metrics} metrics`,
          members: [],
        },
      ];
};

/** An endpoint may redirect, want another method, or be failing just now. */
const exists = (status: number): boolean => status < 400 || status === 405 || status >= 500;

/** Every path that returns 2xx, or exists if it is the only one; if all of them do, only the first, since the server ignores the path. */
const livenessFindings = (responses: readonly Answer[], paths: readonly string[]): Finding[] => {
  const found = responses.flatMap((answer, i): Finding[] => {
    const path = paths[i] ?? '/';
    return answer.ok && (paths.length === 1 ? exists(answer.status) : answer.status < 300)
      ? [
          {
            kind: 'heartbeat',
            path,
            what: `${path} ${answer.status}, ${Math.max(1, Math.round(answer.rttMs))} ms`,
            members: [],
          },
        ]
      : [];
  });
  return found.length === paths.length ? found.slice(0, 1) : found;
};
