import { z } from 'zod';

import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Objects } from '#lib/storage/objects.ts';

import { ownershipFields } from './ownership.ts';
import type { Grant, Maker } from './ownership.ts';
import { hashSecret, newSecret } from './store.ts';

const reporterRecord = z.object({
  kind: z.enum(['site', 'observer']),
  name: z.string(),
  hash: z.string(),
  createdBy: z.string(),
  ...ownershipFields,
  createdAt: z.number(),
});
/** Another instance that may report to this one. */
export type Reporter = Readonly<z.output<typeof reporterRecord>>;
export type ReporterKind = Reporter['kind'];

const MAX_PER_KIND = 5000;

const idOf = ({ kind, name }: Pick<Reporter, 'kind' | 'name'>): string => `${kind}/${name}`;

/** Tokens that allow one thing: to report under one name. Only their hashes are stored. */
export const openReporterTokens = (objects: Objects, now: () => Ms) => {
  const reporters = objects.collection<Reporter>({ name: 'reporter_token', schema: reporterRecord, idOf });
  /** Keyed by the collection's list, which is another one after each change. */
  const indexes = new WeakMap<readonly Reporter[], ReadonlyMap<string, Reporter>>();

  const list = (kind: ReporterKind): readonly Reporter[] =>
    reporters.all().filter((each) => each.kind === kind);
  const get = (kind: ReporterKind, name: string): Reporter | undefined => reporters.get(idOf({ kind, name }));
  const existing = (kind: ReporterKind, name: string): Reporter => {
    const found = get(kind, name);
    if (found === undefined) throw refusal('not-found', `there is no ${kind} "${name}"`);
    return found;
  };
  const issue = (reporter: Omit<Reporter, 'hash'>): string => {
    const secret = `quorate_${reporter.kind}_${newSecret()}`;
    reporters.put({ ...reporter, hash: hashSecret(secret) });
    return secret;
  };
  return {
    /** Oldest first. */
    list,
    get,
    grants: (): Grant[] =>
      reporters.all().map((reporter) => ({
        kind: reporter.kind,
        id: reporter.name,
        name: reporter.name,
        record: reporter,
        needs: () => ({ permission: 'administer' }),
        assign: (owner) => reporters.put({ ...reporter, owner }),
        stop: (owner) => void issue({ ...reporter, owner, isStopped: true }),
      })),
    /** Whose token this is. */
    holderOf: (secret: string): Reporter | undefined => {
      const all = reporters.all();
      if (all.length === 0) return undefined;
      const index = indexes.get(all) ?? new Map(all.map((each) => [each.hash, each]));
      indexes.set(all, index);
      return index.get(hashSecret(secret));
    },
    /** @returns the token @throws with code `conflict` or `too-large` */
    create: objects.transaction((kind: ReporterKind, name: string, maker: Maker): string => {
      if (get(kind, name) !== undefined) throw refusal('conflict', `the ${kind} "${name}" exists already`);
      if (list(kind).length >= MAX_PER_KIND)
        throw refusal('too-large', `there are ${MAX_PER_KIND} ${kind}s already; remove those that are gone`);
      return issue({ kind, name, ...maker, createdAt: now() });
    }),
    /** Revokes a token and returns its successor. @throws with code `not-found` */
    replace: objects.transaction((kind: ReporterKind, name: string, maker: Maker): string =>
      issue({ ...existing(kind, name), ...maker, isStopped: false }),
    ),
    /** @throws with code `not-found` */
    revoke: objects.transaction((kind: ReporterKind, name: string): void =>
      reporters.remove(idOf(existing(kind, name))),
    ),
  };
};
