import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version, VersionChange } from './state/state-store.ts';

/** A change that a user requests. `expected` is the version that the user edited; null skips the check. */
export interface Edit<Draft> {
  readonly id: string;
  readonly change: VersionChange;
  readonly draft: Draft;
  readonly expected: number | null;
  readonly actor: string | null;
}

/** Versioned objects. The latest versions are in memory, all versions are on disk. */
export interface VersionedRepository<Draft> {
  /** The objects that exist. */
  all(): Version<Draft>[];
  get(id: string): Version<Draft> | undefined;
  /**
   * Creates the next version of an object. It takes effect when it is committed and adopted.
   * @throws if another user changed or deleted the object in the meantime
   */
  next(edit: Edit<Draft>, at: Ms): Version<Draft>;
  /** Takes over versions from the store, including those of deleted objects. */
  adopt(versions?: Iterable<Version<Draft>>): void;
}

/** @param builtin ids of objects that exist without being stored, at version 1 */
export const createVersionedRepository = <Draft>(
  what: string,
  builtin: ReadonlySet<string> = new Set(),
): VersionedRepository<Draft> => {
  const newest = new Map<string, Version<Draft>>();
  /** The last version of each deleted object. If it is created again or restored, it continues from there. */
  const deleted = new Map<string, number>();
  return {
    all: () => [...newest.values()],
    get: (id) => newest.get(id),
    next: ({ id, change, draft, expected, actor }, at) => {
      const known = newest.get(id);
      const current = known?.version ?? deleted.get(id) ?? (builtin.has(id) ? 1 : 0);
      const isGone =
        known === undefined &&
        !builtin.has(id) &&
        (expected !== null || (deleted.has(id) && change !== 'created'));
      if (isGone && change !== 'restored') throw refusal('not-found', `this ${what} is not there any more`);
      if (expected !== null && current !== expected)
        throw refusal(
          'version-mismatch',
          `this ${what} is at version ${current}, not ${expected}: somebody changed it meanwhile; read it again`,
        );
      return { id, version: current + 1, change, draft, at, actor };
    },
    adopt: (versions = []) => {
      for (const version of versions) {
        const { id, change } = version;
        if (change === 'deleted') {
          newest.delete(id);
          deleted.set(id, version.version);
        } else {
          newest.set(id, version);
          deleted.delete(id);
        }
      }
    },
  };
};
