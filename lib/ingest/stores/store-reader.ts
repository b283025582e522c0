import type { Access } from '#lib/model/targets/access.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes, withClient } from '#lib/runtime/network/request-once.ts';

/** A server that has traces or logs, too. */
interface Store {
  readonly name: string;
  readonly url: string;
  readonly timeoutMs: Ms;
  readonly access: Access;
}

/** A server that couldn't be read, so that what it has is missing. */
export interface UnreadStore {
  readonly name: string;
  readonly error: string;
}

/** Sends a GET request to a path of the server, with the parameters of its URL. Null: it responded that there is no such thing. */
export type ReadPath = (
  path: string,
  query?: Readonly<Record<string, string | number>>,
  headers?: Readonly<Record<string, string>>,
) => Promise<Buffer | null>;

/** The response at a path that every such server has. @throws Error if there is none */
export const required = (body: Buffer | null): Buffer => {
  if (body === null) throw new Error('answered 404; check its type, and the path in its url');
  return body;
};

const MAX_BYTES = 128 * 1024 * 1024;
/** One that failed isn't asked again for this long, so that pages don't wait for it each time. */
const AGAIN_MS: Ms = 10_000;

interface StoreReaderOptions<Each extends Store> {
  readonly connector: Connector;
  readonly clock: Clock;
  readonly stores: () => readonly Each[];
}

/** Reads from other servers. The answer of one that fails is missing, and `unread` says why. */
export const createStoreReader = <Each extends Store>(options: StoreReaderOptions<Each>) => {
  const { connector, clock } = options;
  const failures = new Map<string, { readonly error: string; readonly until: Ms }>();

  const readOne = async <T>(
    store: Each,
    read: (store: Each, path: ReadPath) => Promise<T>,
    signal: AbortSignal | undefined,
  ): Promise<T> => {
    const { url, access, timeoutMs } = store;
    const { origin, pathname, searchParams } = new URL(url);
    const client = connector.client(origin, access, { keepAliveTimeout: 1000, maxResponseSize: MAX_BYTES });
    const readPath: ReadPath = async (path, query = {}, headers = {}) => {
      const { status, body } = await requestBytes(client, {
        url: { origin, pathname: `${pathname.replace(/\/$/, '')}${path}`, search: '' },
        query: { ...Object.fromEntries(searchParams), ...query },
        method: 'GET',
        headers: { ...UNTRACED, ...headers, ...(await connector.headers(access)) },
        timeoutMs,
        signal,
      });
      if (status === 404) return null;
      if (status !== 200) throw new Error(describeResponse(status, body));
      return Buffer.from(body);
    };
    return withClient(client, () => read(store, readPath));
  };

  return {
    /** The servers that couldn't be read the last time. */
    unread: (): UnreadStore[] =>
      options.stores().flatMap(({ name }) => {
        const failure = failures.get(name);
        return failure === undefined ? [] : { name, error: failure.error };
      }),
    /**
     * @returns what the servers that could be read have
     * @throws Error with code `bad-request` from `read`, which says nothing about the server
     */
    readAll: async <T>(
      read: (store: Each, path: ReadPath) => Promise<T>,
      signal?: AbortSignal,
    ): Promise<T[]> => {
      const found = await Promise.all(
        options.stores().map(async (store): Promise<T[]> => {
          if (clock.mono() < (failures.get(store.name)?.until ?? 0)) return [];
          try {
            const answer = await readOne(store, read, signal);
            failures.delete(store.name);
            return [answer];
          } catch (cause) {
            signal?.throwIfAborted();
            if (cause instanceof Error && 'code' in cause && cause.code === 'bad-request') throw cause;
            failures.set(store.name, { error: messageOf(cause), until: clock.mono() + AGAIN_MS });
            return [];
          }
        }),
      );
      return found.flat();
    },
  };
};
export type StoreReader<Each extends Store> = ReturnType<typeof createStoreReader<Each>>;
