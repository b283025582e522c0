import type { Ms } from '#lib/model/time.ts';

const EVERY_MS: Ms = 3_600_000;
/** Nodes that add themselves by pushing must outlast a crash, but thousands may come one by one. */
const SOON_MS: Ms = 3000;
const RETRY_MS: Ms = 10_000;

export interface Saving {
  /** @returns whether it was stored; if not, it is tried again later */
  readonly now: () => Promise<boolean>;
  readonly soon: () => void;
  /** Call it in each tick. */
  readonly ifDue: () => void;
}

/**
 * Decides when a monitor stores what it has learned.
 * @param store says whether it succeeded; null: this monitor stores nothing
 */
export const createSaving = (mono: () => Ms, store: (() => Promise<boolean>) | null): Saving => {
  let dueAt = mono() + EVERY_MS;
  const within = (ms: Ms): void => {
    dueAt = Math.min(dueAt, mono() + ms);
  };
  const now = async (): Promise<boolean> => {
    dueAt = mono() + EVERY_MS;
    if (store === null) return false;
    const isStored = await store();
    if (!isStored) within(RETRY_MS);
    return isStored;
  };
  return { now, soon: () => within(SOON_MS), ifDue: () => void (mono() >= dueAt && now()) };
};
