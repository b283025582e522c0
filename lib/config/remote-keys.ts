import { z } from 'zod';

import type { Access } from '#lib/model/targets/access.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';
import { maskUrl } from '#lib/model/rights/secret.ts';
import type { Ms } from '#lib/model/time.ts';

import { httpKeys, httpOptionsOf } from './http-keys.ts';
import type { Reading } from './reading.ts';

const url = z.url({ protocol: /^https?$/, error: 'isn’t an http or https URL' });
export const count = numeric(z.int().min(1));

export const remoteKeys = {
  url,
  name: z.string().min(1).optional(),
  headers: z.record(z.string(), z.string()).default({}),
  ...httpKeys,
};

export type Remote = z.infer<z.ZodObject<typeof remoteKeys>> & { readonly remote_timeout: number };

export const serverOf = (
  entry: Remote,
  at: readonly (string | number)[],
  { access }: Reading,
): Omit<RemoteServer, 'name'> => {
  const http = httpOptionsOf(entry, at, access);
  return {
    url: entry.url,
    timeoutMs: entry.remote_timeout,
    access: {
      ...access.read(entry, at),
      http: { ...http, headers: { ...entry.headers, ...http.headers } },
    },
  };
};

/** A name for each entry. Those without one are named by their URL, and counted if several have the same. */
export const namesOf = (
  entries: readonly Remote[],
  block: readonly string[],
  { problems, places }: Reading,
): string[] => {
  const counts = new Map<string, number>();
  return entries.map(({ name, url: address }, i) => {
    const id = name ?? maskUrl(address); // names are shown
    const count = (counts.get(id) ?? 0) + 1;
    counts.set(id, count);
    if (count > 1 && name !== undefined)
      problems.push(places([...block, i], `there are two entries ${id}; give each its own name`));
    return count === 1 ? id : `${id} (${count})`;
  });
};

export interface RemoteServer {
  /** Unique; the URL if none was given. */
  readonly name: string;
  readonly url: string;
  readonly timeoutMs: Ms;
  readonly access: Access;
}
