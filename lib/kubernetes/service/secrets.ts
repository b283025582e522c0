import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import type { Following } from '#lib/discovery/kubernetes/objects.ts';
import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { FoundCluster } from '../found-clusters.ts';
import type { SecretData } from '../login.ts';

/** Passwords are rotated, and a Role may come after its annotation. */
const READ_MS: Ms = 30_000;

const secretShape = z.object({ data: z.record(z.string(), z.base64()).default({}) });

interface Known {
  readonly askedAt: Ms;
  /** Null: the first response is still to come. */
  readonly result: { readonly data: SecretData; readonly error: string | null } | null;
}

/** A Secret is only ever looked for in the namespace of the pods whose annotation names it. */
const pathsOf = ({ namespace, annotated }: FoundCluster): string[] =>
  (annotated.secret ?? []).map((name) => `/api/v1/namespaces/${namespace}/secrets/${name}`);

/** Reads the Secrets that annotations name, each by its name. They stay in memory. */
export const createSecrets = ({ api, onChange, signal }: Pick<Following, 'api' | 'onChange' | 'signal'>) => {
  const known = new Map<string, Known>();
  const read = async (path: string, askedAt: Ms): Promise<void> => {
    const before = known.get(path)?.result ?? null;
    known.set(path, { askedAt, result: before });
    let result: Known['result'];
    try {
      const { data } = secretShape.parse(await api.get(path, {}, signal));
      const texts = Object.entries(data).map(([key, value]) => [
        key,
        Buffer.from(value, 'base64').toString(),
      ]);
      result = { data: Object.fromEntries(texts), error: null };
    } catch (cause) {
      const isRevoked = codeOf(cause) === 403 || codeOf(cause) === 404;
      result = { data: isRevoked ? {} : (before?.data ?? {}), error: messageOf(cause) };
    }
    if (!known.has(path) || isDeepStrictEqual(result, before)) return;
    known.set(path, { askedAt, result });
    onChange();
  };
  return {
    /** Reads those that are due, and forgets all others. @param now monotonic */
    follow: (clusters: readonly FoundCluster[], now: Ms): void => {
      const wanted = new Set(clusters.flatMap(pathsOf));
      for (const path of known.keys()) if (!wanted.has(path)) known.delete(path);
      for (const path of wanted)
        if (now - (known.get(path)?.askedAt ?? -Infinity) >= READ_MS) void read(path, now);
    },
    /** Null: a response is still to come. */
    of: (cluster: FoundCluster): Known['result'] => {
      const results = pathsOf(cluster).map((path) => known.get(path)?.result ?? null);
      if (results.includes(null)) return null;
      return {
        data: Object.assign({}, ...results.map((each) => each?.data)),
        error: results.find((each) => each?.error != null)?.error ?? null,
      };
    },
  };
};
