import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

import { compress } from 'snappy';

import { isMissing } from '#bench/harness/program.ts';
import { servePrometheus } from '#bench/harness/prometheus.ts';
import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';

/** Whether Prometheus and promtool are installed. */
export const hasPeer = (): boolean => ['prometheus', 'promtool'].every((command) => !isMissing(command));

/** Whether the installed Prometheus has stable native histograms. In version 2, they have other results. */
export const knowsHistograms = (): boolean =>
  hasPeer() && !/version 2\./.test(String(spawnSync('prometheus', ['--version']).stdout));

/** The data in a response of the query API. */
export interface PeerData {
  readonly resultType: string;
  readonly result: unknown;
  /** Present if the query requested them. */
  readonly stats?: { readonly samples: { readonly totalQueryableSamples: number } };
}

export type PeerAnswer =
  | { readonly status: 'success'; readonly data: PeerData }
  | { readonly status: 'error'; readonly errorType: string; readonly error: string };

export interface Peer {
  readonly version: string;
  /** `host:port`. */
  readonly address: string;
  send(route: 'query' | 'query_range', parameters: Readonly<Record<string, string>>): Promise<PeerAnswer>;
  /** @param path with parameters, as in `/api/v1/labels` */
  get(path: string): Promise<{ readonly status: number; readonly body: unknown }>;
  /** Stores samples in order of time. */
  write(series: readonly SeriesPoints[]): Promise<void>;
  stop(): Promise<void>;
}

const SLICE_MS = 15_000;

/** One request for a quarter of a minute: Prometheus refuses samples that are much older than its newest one, and stores
 * numbers of a request before histograms. */
const requestsOf = (series: readonly SeriesPoints[]): Uint8Array[] => {
  const slices = new Map<number, SeriesPoints[]>();
  for (const { labels, samples } of series)
    for (const [slice, some] of Map.groupBy(samples, ({ at }) => Math.floor(at / SLICE_MS)))
      slices.set(slice, [...(slices.get(slice) ?? []), { labels, samples: some }]);
  return [...slices].toSorted(([a], [b]) => a - b).map(([, some]) => encodeWriteRequest(some, [], 1));
};

/** Stores samples in order of time by remote write. @param base where the API is */
export const writeSamples = async (base: string, series: readonly SeriesPoints[]): Promise<void> => {
  for (const body of requestsOf(series)) {
    const response = await fetch(`${base}/api/v1/write`, {
      method: 'POST',
      headers: { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy' },
      body: new Uint8Array(await compress(Buffer.from(body))),
    });
    if (!response.ok) throw new Error(`${base}: ${response.status} ${await response.text()}`);
  }
};

/**
 * Serves a new Prometheus database.
 * @param openMetrics samples that it has from the start, as text
 * @param settings its `prometheus.yml`; by default, nothing is scraped
 * @param features for `--enable-feature`
 */
export const startPeer = async (
  openMetrics: string | null,
  settings = 'global: {}\n',
  features: readonly string[] = [],
): Promise<Peer> => {
  const flags = [
    '--storage.tsdb.retention.time=100y',
    '--web.enable-remote-write-receiver',
    ...(knowsHistograms() ? ['--web.enable-otlp-receiver'] : []),
    `--enable-feature=${['native-histograms', ...features].join(',')}`,
  ];
  const { address, stop } = await servePrometheus(settings, flags, (data) => {
    if (openMetrics === null) return;
    writeFileSync(`${data}.om`, openMetrics);
    const made = spawnSync('promtool', ['tsdb', 'create-blocks-from', 'openmetrics', `${data}.om`, data]);
    if (made.status !== 0) throw new Error(`promtool: ${made.stderr.toString()}`);
  });
  const build = (await (await fetch(`http://${address}/api/v1/status/buildinfo`)).json()) as {
    data: { version: string };
  }; // Prometheus's documented shape
  return {
    version: build.data.version,
    address,
    send: async (route, parameters) => {
      const response = await fetch(`http://${address}/api/v1/${route}`, {
        method: 'POST',
        body: new URLSearchParams(parameters),
      });
      return (await response.json()) as PeerAnswer; // Prometheus's documented shape
    },
    get: async (path) => {
      const response = await fetch(`http://${address}${path}`);
      return { status: response.status, body: await response.json() };
    },
    write: (series) => writeSamples(`http://${address}`, series),
    stop,
  };
};
