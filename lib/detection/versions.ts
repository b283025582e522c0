/** Forgotten all at once, so that clients rarely have to begin again. */
const MAX_REMOVED = 10_000;

/** Called several times a second, over all ids. */
const idsAfter = (versions: ReadonlyMap<string, number>, version: number): string[] => {
  const ids: string[] = [];
  for (const [id, at] of versions) if (at > version) ids.push(id);
  return ids;
};

/** Tracks the version in which each item last changed, so that clients can request changes since their last one. */
export const createVersions = () => {
  let version = 1;
  let generation = 0;
  // Insertion order is order of change: touching an id moves it to the end.
  const changedIn = new Map<string, number>();
  const removedIn = new Map<string, number>();
  return {
    /** The newest version; every change increments it. */
    current: (): number => version,
    touch: (id: string): void => {
      version += 1;
      removedIn.delete(id);
      changedIn.delete(id);
      changedIn.set(id, version);
    },
    remove: (id: string): void => {
      if (!changedIn.delete(id)) return;
      version += 1;
      removedIn.set(id, version);
      if (removedIn.size <= MAX_REMOVED) return;
      removedIn.clear();
      generation += 1;
    },
    /** Changes when removals were forgotten. Clients must then request everything again, or they would keep those ids. */
    generation: (): number => generation,
    /** The version in which an id last changed. */
    of: (id: string): number => changedIn.get(id) ?? version,
    /** Ids changed after a version (0: all), oldest change first, and ids removed after it. */
    since: (
      version: number,
    ): { readonly changed: readonly string[]; readonly removed: readonly string[] } => ({
      changed: idsAfter(changedIn, version),
      removed: idsAfter(removedIn, version),
    }),
  };
};

export type Versions = ReturnType<typeof createVersions>;
