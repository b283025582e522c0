import { hash } from 'node:crypto';
import { promisify } from 'node:util';
import { gzip, gzipSync } from 'node:zlib';

import type { Ms } from '#lib/model/time.ts';

import { BufferedResponse } from './buffered-response.ts';
import { MAX_SYNC_BYTES, MIN_BYTES } from './compressed.ts';
import type { RequestOutline } from './request.ts';

const ACCEPTS_GZIP = /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/i;

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | null;
}

/** A body for many readers, which is encoded, hashed and compressed once. */
export class SharedBody {
  readonly #type: string;
  readonly #bytes: Buffer;
  readonly #tag: string;
  readonly #readAt: Ms;
  #gzipped: Buffer | Promise<Buffer> | null = null;

  /** @param readAt when reading its data began, by `performance.now()` */
  constructor(type: string, text: string, readAt: Ms) {
    this.#type = type;
    this.#bytes = Buffer.from(text);
    this.#tag = `"${hash('sha1', this.#bytes, 'base64url')}"`;
    this.#readAt = readAt;
  }

  /** Status 304 if the reader has this body already. No cache may use it without asking, so revoking works at once. */
  async replyTo({ headers: sent }: RequestOutline): Promise<Reply> {
    const headers: Record<string, string> = {
      'cache-control': 'private, no-cache',
      vary: 'Accept-Encoding, Accept-Language',
      etag: `W/${this.#tag}`,
      age: String(Math.round((performance.now() - this.#readAt) / 1000)),
    };
    if (sent.get('if-none-match')?.includes(this.#tag) === true) return { status: 304, headers, body: null };
    let body = this.#bytes;
    if (body.length >= MIN_BYTES && ACCEPTS_GZIP.test(sent.get('accept-encoding') ?? '')) {
      body = await (this.#gzipped ??= body.length <= MAX_SYNC_BYTES ? gzipSync(body) : promisify(gzip)(body));
      headers['content-encoding'] = 'gzip';
    }
    headers['content-type'] = this.#type;
    headers['content-length'] = String(body.length);
    return { status: 200, headers, body };
  }

  /** The same as a `Response`. @param more headers to add or replace */
  async responseTo(request: RequestOutline, more: Reply['headers'] = {}): Promise<Response> {
    const { status, headers, body } = await this.replyTo(request);
    const all = { ...headers, ...more };
    return body === null ? new Response(null, { status, headers: all }) : new BufferedResponse([body], all);
  }
}

/** Writes a body, whose age counts from now. */
export const writeShared = async (type: string, write: () => Promise<string>): Promise<SharedBody> => {
  const readAt = performance.now();
  return new SharedBody(type, await write(), readAt);
};
