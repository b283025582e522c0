import { compress } from 'snappy';
import { z } from 'zod';

import { asWriteRequests, exactMatchers } from '#lib/metrics/remote-read/exact-series.ts';
import { encodeReadRequest } from '#lib/metrics/remote-read/messages.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { decompressBlock } from '#lib/runtime/snappy-block.ts';

/** Includes both ends. */
export interface Range {
  readonly from: Ms;
  readonly to: Ms;
}

const MAX_BYTES = 500 * 1024 * 1024;
/** A day of them takes 3 MB at the usual interval. */
const SERIES_PER_READ = 32;
const MINUTE_MS: Ms = 60_000;
const CREDENTIALS = 'give its credentials and certificates with --http.config.file';
const ADDRESS = '--from must be the address of Prometheus’s pages, with their path prefix if they have one';
const REMEDIES: Readonly<Record<number, string>> = { 401: CREDENTIALS, 403: CREDENTIALS, 404: ADDRESS };
const READ_HEADERS = {
  'content-type': 'application/x-protobuf',
  'content-encoding': 'snappy',
  'x-prometheus-remote-read-version': '0.1.0',
};

const NamesSchema = z
  .array(z.string())
  .nullish()
  .transform((names) => names ?? []);
const TextsSchema = z.record(z.string(), z.string());

const boundsOf = ({ from, to }: Range) => ({
  start: new Date(from).toISOString(),
  end: new Date(to).toISOString(),
});

/** Reads a running Prometheus. All methods throw an Error that names the request that failed. */
export const openSource = (url: string, access: Access) => {
  const { origin } = new URL(url);
  const connector = createConnector();
  const client = connector.client(origin, access, { maxResponseSize: MAX_BYTES });
  const request = async (path: string, query: Labels, body?: Buffer): Promise<Buffer> => {
    const address = `${url}/api/v1/${path}`;
    try {
      const response = await client.request({
        origin,
        path: `${address.slice(origin.length)}?${new URLSearchParams(query)}`,
        ...(body === undefined ? { method: 'GET' } : { method: 'POST', body }),
        headers: { 'user-agent': 'Quorate', ...(body && READ_HEADERS), ...(await connector.headers(access)) },
      });
      const answer = Buffer.from(await response.body.arrayBuffer());
      if (response.statusCode === 200) return answer;
      const reason = REMEDIES[response.statusCode] ?? JSON.stringify(answer.toString('utf8', 0, 200).trim());
      throw new Error(`answered ${response.statusCode}; ${reason}`);
    } catch (cause) {
      const reason = messageOf(cause);
      const isTls = !reason.startsWith('answered') && reason.includes('certificate');
      throw new Error(`${address}: ${isTls ? `${reason.split(';')[0]}; ${CREDENTIALS}` : reason}`, { cause });
    }
  };
  const get = async <T>(schema: z.ZodType<T>, path: string, query: Labels = {}): Promise<T> => {
    const answer = await request(path, query);
    try {
      const envelope = z.object({ status: z.literal('success'), data: z.unknown().optional() });
      return schema.parse(envelope.parse(JSON.parse(answer.toString())).data);
    } catch (cause) {
      throw new Error(`${url}/api/v1/${path} doesn’t answer like Prometheus; ${ADDRESS}`, { cause });
    }
  };
  const hasAny = async (range: Range): Promise<boolean> =>
    (await get(NamesSchema, 'labels', boundsOf(range))).length > 0;

  return {
    /** A time shortly before the oldest sample in a range; null: it has none. */
    firstAt: async ({ from, to }: Range): Promise<Ms | null> => {
      if (!(await hasAny({ from, to }))) return null;
      let [low, high] = [from, to];
      while (high - low > MINUTE_MS) {
        const middle = Math.floor((low + high) / 2);
        if (await hasAny({ from, to: middle })) high = middle;
        else low = middle;
      }
      return low;
    },
    /** Whether it may have native histograms, but is too old to send them. */
    omitsHistograms: async (): Promise<boolean> => {
      // Other servers with this API, and proxies, may lack these two.
      const [build, flags] = await Promise.all(
        ['buildinfo', 'flags'].map((name) => get(TextsSchema, `status/${name}`).catch((): Labels => ({}))),
      );
      return (
        /^2\.4[0-3]\./.test(build?.version ?? '') && /native-histograms/.test(flags?.['enable-feature'] ?? '')
      );
    },
    names: (range: Range): Promise<string[]> => get(NamesSchema, 'label/__name__/values', boundsOf(range)),
    /** The samples of a metric, as one request of remote write 1.0 for each series. */
    async *read(
      name: string,
      isWanted: (labels: Labels) => boolean,
      range: Range,
    ): AsyncGenerator<Uint8Array> {
      const selector = `{__name__=${JSON.stringify(name)}}`;
      const all = await get(z.array(TextsSchema), 'series', { 'match[]': selector, ...boundsOf(range) });
      const names = new Set(all.values().flatMap((labels) => Object.keys(labels)));
      const wanted = all.filter(isWanted);
      for (let i = 0; i < wanted.length; i += SERIES_PER_READ) {
        const series = wanted.slice(i, i + SERIES_PER_READ);
        const queries = series.map((labels) => ({ ...range, matchers: exactMatchers(labels, names) }));
        const answer = await request('read', {}, await compress(Buffer.from(encodeReadRequest(queries))));
        yield* asWriteRequests(await decompressBlock(answer, MAX_BYTES), series);
      }
    },
    close: (): Promise<void> => client.destroy(),
  };
};
export type Source = ReturnType<typeof openSource>;
