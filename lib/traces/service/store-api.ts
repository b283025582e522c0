import type { z } from 'zod';

import { required } from '#lib/ingest/stores/store-reader.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import type { Span } from '../span.ts';
import type { TraceQuery } from '../trace-search.ts';

/** How many traces a server is asked for. Each one that Tempo finds takes a request. */
export const MAX_TRACES = 100;

/** @throws Error if the server doesn't know the path, or answered something else */
export const jsonIn = <T>(schema: z.ZodType<T>, body: Buffer | null): T =>
  schema.parse(JSON.parse(required(body).toString()));

/** What is read in the same way from each kind of server. */
export interface TraceStoreApi {
  trace(read: ReadPath, id: string): Promise<readonly Span[]>;
  /** The newest traces that may match. */
  search(read: ReadPath, query: TraceQuery): Promise<readonly (readonly Span[])[]>;
  services(read: ReadPath): Promise<readonly string[]>;
}
