import type { Dispatcher } from 'undici';

import type { Access } from '#lib/model/targets/access.ts';

import type { Connector } from './connector.ts';

/** Undici's code if it closed the connection itself, since the server wouldn't take another request. */
const CLOSED_BY_US = 'UND_ERR_INFO';

interface FallbackOptions {
  readonly origin: string;
  readonly access: Access;
  readonly connector: Connector;
  readonly keepAlive: Parameters<Connector['client']>[2];
  /** Called when the server closes the connection without having announced it. */
  readonly onReset?: () => void;
}

interface Outgoing {
  readonly url: URL;
  readonly method?: Dispatcher.HttpMethod;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | null;
  /** Of the response's body. */
  readonly maxBytes: number;
}

type Outcome =
  | { readonly kind: 'complete'; readonly body: Buffer }
  | { readonly kind: 'too-large' }
  | { readonly kind: 'failed' | 'no-token'; readonly cause: unknown };

/** How far a request has come. */
interface Transfer {
  readonly client: Dispatcher;
  phase: 'connect' | 'first byte' | 'body';
  status: number;
  headers: Dispatcher.ResponseData['headers'];
  bytes: number;
  isOver: boolean;
}

/** A keep-alive connection by undici, for proxies, redirects, HTTP/2, and probes with TLS. */
export class FallbackConnection {
  readonly #options: FallbackOptions;
  #client: Dispatcher | null = null;

  constructor(options: FallbackOptions) {
    this.#options = options;
  }

  get isOpen(): boolean {
    return this.#client !== null;
  }

  /**
   * Sends a request with the credentials of the server. The caller enforces the deadline.
   * @param done called once, unless the request is aborted
   */
  send(request: Outgoing, done: (outcome: Outcome, transfer: Transfer) => void): Transfer {
    const { origin, access, connector } = this.#options;
    const { url, method = 'GET', headers, body = null, maxBytes } = request;
    const client = (this.#client ??= this.#open());
    const transfer: Transfer = { client, phase: 'connect', status: 0, headers: {}, bytes: 0, isOver: false };
    const parts: Buffer[] = [];
    const end = (outcome: Outcome): void => {
      if (transfer.isOver) return;
      transfer.isOver = true;
      if (outcome.kind === 'failed' || outcome.kind === 'too-large') this.#destroy(client);
      done(outcome, transfer);
    };
    const handler: Dispatcher.DispatchHandler = {
      onRequestStart: () => {
        transfer.phase = 'first byte';
      },
      onResponseStart: (_controller, status, received) => {
        transfer.phase = 'body';
        transfer.status = status;
        transfer.headers = received;
      },
      onResponseData: (_controller, chunk) => {
        transfer.bytes += chunk.length;
        if (transfer.bytes <= maxBytes) parts.push(chunk);
        else end({ kind: 'too-large' });
      },
      onResponseEnd: () => end({ kind: 'complete', body: Buffer.concat(parts) }),
      onResponseError: (_controller, cause) => end({ kind: 'failed', cause }),
    };
    const path = `${url.pathname}${url.search}`;
    const dispatch = (own: Outgoing['headers']): void =>
      void client.dispatch({ origin, method, path, headers: { ...headers, ...own }, body }, handler);
    const own = connector.headers(access);
    if (own instanceof Promise)
      own.then(dispatch).catch((cause: unknown) => end({ kind: 'no-token', cause }));
    else dispatch(own);
    return transfer;
  }

  /** Ends a request, and closes the connection that it was sent over. */
  abort(transfer: Transfer): void {
    transfer.isOver = true;
    this.#destroy(transfer.client);
  }

  /** Closes the connection. Another request opens a new one. */
  drop(): void {
    if (this.#client !== null) this.#destroy(this.#client);
  }

  #open(): Dispatcher {
    const { origin, access, connector, keepAlive, onReset } = this.#options;
    const opened = connector.client(origin, access, keepAlive);
    if (onReset !== undefined)
      opened.on('disconnect', (_origin, _targets, error) => {
        if (this.#client !== opened) return;
        this.#destroy(opened);
        if (error.code !== CLOSED_BY_US) onReset();
      });
    return opened;
  }

  #destroy(client: Dispatcher): void {
    if (this.#client === client) this.#client = null;
    client.destroy().catch(() => undefined);
  }
}
