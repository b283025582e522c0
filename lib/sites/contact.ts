import type { Ms } from '#lib/model/time.ts';

import type { Report, Summary } from './report.ts';

/** A summary that wasn't confirmed for this long says nothing about the present. */
const FRESH_MS: Ms = 10_000;
const OVERDUE_MS: Ms = 30_000;
/** Time to install a new site. */
const FIRST_REPORT_MS: Ms = 600_000;
/** A takeover returns to a former instance twice at most, if a report of the old leader comes late. */
const DUPLICATE_RETURNS = 3;
/** A whole fleet may have been installed from one image. */
const KEPT_INSTANCES = 1000;

export const SITE_STATES = ['current', 'silent', 'stalled', 'duplicated', 'awaited', 'new'] as const;
export type SiteState = (typeof SITE_STATES)[number];

/** The hub's clocks. */
export interface Moment {
  readonly wall: Ms;
  readonly mono: Ms;
  /** Stands still while the hub can't take reports, which isn't the fault of a site. */
  readonly listened: Ms;
}

/** What outlasts a restart of the hub, so that alerts neither resolve nor start because of it. It seldom changes. */
export interface Remembered {
  readonly url: string | null;
  readonly isOverdue: boolean;
  readonly isDuplicated: boolean;
  /** When an overdue site was last known; null: it isn't overdue, or that was before a restart. */
  readonly knownAt: Ms | null;
}

/** What a hub knows of a site now. */
export interface Standing extends Omit<Remembered, 'knownAt'> {
  readonly state: SiteState;
  /** Since its summary was last confirmed; null: unknown. */
  readonly ageMs: Ms | null;
  /** The last one, which is true only in the state `current`. */
  readonly summary: Summary | null;
  /** To be added to the ages in the summary. */
  readonly heldMs: Ms;
}

/** Follows the reports of one site. */
export class Contact {
  readonly #createdAt: Ms;
  readonly #began: Moment;
  /** The last sequence number of each recent instance, the latest last. */
  readonly #instances = new Map<string, number>();
  /** When a former instance reported again. */
  #returns: readonly Ms[] = [];
  #heard: Moment | null = null;
  #isStalled = false;
  #confirmed: Moment | null = null;
  #held: { readonly digest: string; readonly summary: Summary; readonly at: Moment } | null = null;

  /** @param createdAt when the site was added */
  constructor(createdAt: Ms, now: Moment) {
    this.#createdAt = createdAt;
    this.#began = now;
  }

  /** @returns whether the site must send its summary */
  hear({ instance, sequence, digest, summary }: Report, now: Moment): boolean {
    if (sequence <= (this.#instances.get(instance) ?? -1)) return false; // overtaken by a newer one
    this.#note(instance, sequence, now);
    this.#heard = now;
    this.#isStalled = digest === null;
    if (digest === null) return false;
    if (summary !== undefined) this.#held = { digest, summary, at: now };
    if (this.#held?.digest !== digest) return true;
    this.#confirmed = now;
    return false;
  }

  isHeard(): boolean {
    return this.#heard !== null;
  }

  /** @param before null: the site had never reported */
  standing(before: Remembered | null, now: Moment): Standing {
    const isOverdue = this.#isOverdue(before, now);
    const isDuplicated =
      this.#returns.filter((at) => now.listened - at < OVERDUE_MS).length >= DUPLICATE_RETURNS ||
      (before?.isDuplicated === true && now.listened - this.#began.listened < OVERDUE_MS);
    const formerAgeMs = before?.knownAt == null ? null : Math.max(0, now.wall - before.knownAt);
    return {
      state: isDuplicated ? 'duplicated' : this.#state(before, isOverdue, now),
      isOverdue,
      isDuplicated,
      url: (this.#held?.summary ?? before)?.url ?? null,
      ageMs: this.#confirmed === null ? formerAgeMs : now.mono - this.#confirmed.mono,
      summary: this.#held?.summary ?? null,
      heldMs: now.mono - (this.#held?.at ?? now).mono,
    };
  }

  /** What to store; null: nothing. */
  remembered(before: Remembered | null, now: Moment): Remembered | null {
    const { url, isOverdue, isDuplicated } = this.standing(before, now);
    const knownAt = isOverdue ? (this.#confirmed?.wall ?? before?.knownAt ?? null) : null;
    const hasBeenKnown = (before ?? this.#confirmed) !== null;
    return hasBeenKnown ? { url, isOverdue, isDuplicated, knownAt } : null;
  }

  #note(instance: string, sequence: number, now: Moment): void {
    const recent = [...this.#instances.keys()];
    if (this.#instances.delete(instance) && recent.at(-1) !== instance)
      this.#returns = [...this.#returns, now.listened].slice(-DUPLICATE_RETURNS);
    if (this.#instances.size >= KEPT_INSTANCES) this.#instances.delete(recent[0] ?? '');
    this.#instances.set(instance, sequence);
  }

  #isOverdue(before: Remembered | null, now: Moment): boolean {
    if (this.#confirmed !== null) return now.listened - this.#confirmed.listened >= OVERDUE_MS;
    if (before === null) return now.wall - this.#createdAt >= FIRST_REPORT_MS;
    return before.isOverdue || now.listened - this.#began.listened >= OVERDUE_MS;
  }

  #state(before: Remembered | null, isOverdue: boolean, now: Moment): SiteState {
    const isFresh = (at: Moment | null): boolean => at !== null && now.mono - at.mono < FRESH_MS;
    if (isFresh(this.#confirmed)) return 'current';
    if (isFresh(this.#heard) && this.#isStalled) return 'stalled';
    if (this.#confirmed !== null) return 'silent';
    if (before === null) return 'new';
    return isOverdue ? 'silent' : 'awaited';
  }
}
