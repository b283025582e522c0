import { isDeepStrictEqual } from 'node:util';

import { OWN_RULES } from '#lib/alerting/rules/own-rules.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { Ms } from '#lib/model/time.ts';
import { foldAlerting, foldChanges } from '#lib/storage/state/fold-changes.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import type { RoleState } from '../role.ts';
import { newPermit, processMs, setPermit } from './permit.ts';
import type { Leftovers, Term } from './term.ts';
import { withoutAlerts } from './without-alerts.ts';

export type Office = Pick<Term, 'role' | 'fence'>;

/** A leader remembers resolved alerts for longer, so it can tell which of those handed over are news. */
const HANDOVER_MS: Ms = 600_000;

/** The current term of a replica, and what passes from one to the next. */
export class Terms {
  #term: Term = { role: 'standby', fence: null, permit: newPermit(), ledUntil: null, replay: [] };
  /** What earlier terms couldn't store, until a leader has it. */
  #unstored: { readonly change: StateChange; readonly at: Ms } | null = null;

  get current(): Term {
    return this.#term;
  }

  has({ role, fence }: Office): boolean {
    return role === this.#term.role && isDeepStrictEqual(fence, this.#term.fence);
  }

  /** Whether this replica leads on under a new fence, and no other had the lease in between. */
  continuesIn({ fence }: Office): boolean {
    const before = this.#term.fence;
    return before !== null && fence !== null && fence.counter <= before.counter + 1;
  }

  /** Lets the threads notify as the state says, unless they still run for another office. */
  permit(office: Office, state: RoleState): void {
    setPermit(this.#term.permit, this.has(office) ? state : null);
  }

  /** @param left null: the threads had nothing to hand over, or didn't answer */
  begin(office: Office, left: Leftovers | null, ledUntil: Ms | null): void {
    const wasStandby = this.#term.role === 'standby';
    const isUnbroken = this.continuesIn(office);
    const changes = [...this.#term.replay.slice(-1), ...(left === null || wasStandby ? [] : [left.unstored])];
    const replay: StateChange[] = [];
    // A term that ended before its threads had loaded may not have stored its own replay.
    const recent = [...this.#term.replay.slice(0, 1), ...(left === null ? [] : [left.recent])];
    if (isUnbroken && recent.length > 0) replay.push(foldChanges(recent));
    if (changes.length > 0 && office.role !== 'standby') replay.push(foldAlerting(changes));
    else if (changes.length > 0)
      this.#unstored = { change: foldAlerting([this.#unstored?.change ?? {}, ...changes]), at: processMs() };
    setPermit(this.#term.permit, null);
    this.#term = { ...office, permit: newPermit(), ledUntil: isUnbroken ? null : ledUntil, replay };
  }

  /**
   * Takes the active alerts out of what the new term will store, since their rules or targets may be gone. Quorate's alerts
   * about itself stay. @returns those taken out
   */
  dropAlerts(): readonly Alert[] {
    const dropped = (this.#term.replay.at(-1)?.alerts?.put ?? []).filter(
      ({ state, labels }) => state !== 'resolved' && !OWN_RULES.some(({ name }) => name === labels.alertname),
    );
    this.#term = { ...this.#term, replay: this.#term.replay.map((change) => withoutAlerts(change, dropped)) };
    return dropped;
  }

  /** The threads have read their state. If one of them crashes, it goes on from what it has stored since. */
  loaded(): void {
    if (this.#term.role === 'leader') this.#term = { ...this.#term, ledUntil: null, replay: [] };
  }

  /** Gives a leader what this replica couldn't store before it became a standby. @throws what `deliver` throws */
  async handOver(deliver: (change: StateChange) => Promise<unknown>): Promise<void> {
    const unstored = this.#unstored;
    if (unstored !== null && processMs() - unstored.at < HANDOVER_MS) await deliver(unstored.change);
    if (this.#unstored === unstored) this.#unstored = null;
  }
}
