import { request as httpRequest } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { RequestOptions } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

import type { KubeConfig } from '@kubernetes/client-node';
import { z } from 'zod';

import type { Ms } from '#lib/model/time.ts';
import { VERSION } from '#lib/runtime/installation.ts';

import { readJson } from '#lib/discovery/read-json.ts';

type Query = Readonly<Record<string, string | undefined>>;

/** The Kubernetes API, which can only be read through this. Errors of the server have its HTTP status as their `code`. */
export interface KubernetesApi {
  get(path: string, query: Query, signal: AbortSignal): Promise<unknown>;
  /** For a response that isn't JSON. The query must limit its size. */
  text(path: string, query: Query, signal: AbortSignal): Promise<string>;
  /**
   * Passes on the events of a watch until the server ends it.
   * @param onOpen is called when the server has accepted it
   */
  watch(
    path: string,
    query: Query,
    signal: AbortSignal,
    handlers: { readonly onOpen: () => void; readonly onEvent: (event: unknown) => void },
  ): Promise<void>;
}

const RESPONSE_MS: Ms = 30_000;
const KEEP_ALIVE_MS: Ms = 10_000;
/** The server ends each watch after this time, so a longer silence shows that it hangs. */
const WATCH_S = 120;

const statusShape = z.object({ code: z.number(), message: z.string() });

/** The error that a `Status` object stands for. */
export const statusError = (status: unknown, code = 0): Error => {
  const stated = statusShape.safeParse(status).data ?? { code, message: '' };
  return Object.assign(new Error(`HTTP ${stated.code} ${stated.message.slice(0, 300)}`.trim()), {
    code: stated.code,
  });
};

const jsonIn = (response: IncomingMessage): Promise<unknown> => readJson(response, 'the Kubernetes API');

/** The library's own requests would keep every object whole, and can't read a long list in pages. */
export const openApi = (connection: KubeConfig): KubernetesApi => {
  const send = async (path: string, query: Query, signal: AbortSignal): Promise<IncomingMessage> => {
    const server = connection.getCurrentCluster()?.server;
    if (server === undefined) throw new Error('current-context in the kubeconfig leads to no cluster');
    const url = new URL(server.replace(/\/$/, '') + path);
    for (const [name, value] of Object.entries(query))
      if (value !== undefined) url.searchParams.set(name, value);
    const options: RequestOptions = { signal, headers: { 'user-agent': `quorate/${VERSION}` } };
    await connection.applyToHTTPSOptions(options); // each time, because tokens are rotated
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = (url.protocol === 'http:' ? httpRequest : httpsRequest)(url, options, resolve);
      const late = (): void => void request.destroy(new Error(`${url.host} doesn’t respond`));
      const waiting = setTimeout(late, RESPONSE_MS).unref();
      request.setTimeout(WATCH_S * 1000 + RESPONSE_MS, late).setSocketKeepAlive(true, KEEP_ALIVE_MS);
      for (const event of ['response', 'close']) request.once(event, () => clearTimeout(waiting));
      request.on('error', reject).end();
    });
    if (response.statusCode === 200) return response;
    throw statusError(await jsonIn(response).catch(() => null), response.statusCode);
  };
  return {
    get: async (...request) => jsonIn(await send(...request)),
    text: async (...request) => text(await send(...request)),
    watch: async (path, query, signal, { onOpen, onEvent }) => {
      const watching = { ...query, watch: 'true', allowWatchBookmarks: 'true', timeoutSeconds: `${WATCH_S}` };
      const response = await send(path, watching, signal);
      try {
        onOpen();
        for await (const line of createInterface({ input: response })) onEvent(JSON.parse(line));
      } finally {
        response.destroy();
      }
    },
  };
};
