import type { HinderedDto, MaintenanceDto } from '#lib/maintenance/api/schema.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Api } from './api.ts';
import { isTransient, poll } from './poll.ts';
import { say } from './report.ts';
import { OUTAGE_MS } from './reservation.ts';

/** A member that has just started may look well for a moment. There is one look a second. */
const STEADY_LOOKS = 4;
/** Nodes get at least this long to catch up after a command that has overrun. */
const OVERDUE_MS: Ms = 120_000;

/** The other obstacles also come and go while a node keeps running. */
const downIn = (waiting: readonly HinderedDto[]): Set<string> =>
  new Set(
    waiting.flatMap(({ node, obstacle }) => (obstacle === 'down' || obstacle === 'suspect' ? node : [])),
  );

/** Follows the nodes of a maintenance as they go and come back. */
export class Follower {
  readonly #api: Api;
  readonly #isHeld: boolean;
  /** Read again and again, since it may be extended or ended. */
  #maintenance: MaintenanceDto;
  #downAtFirst: ReadonlySet<string> | null = null;
  #hasSeenStop = false;
  #lookedAt: Ms = 0;

  /** @param isHeld whether its nodes stay reserved past its end */
  constructor(api: Api, maintenance: MaintenanceDto, isHeld = false) {
    this.#isHeld = isHeld;
    this.#api = api;
    this.#maintenance = maintenance;
  }

  get isOver(): boolean {
    return (this.#maintenance.state === 'overdue' && !this.#isHeld) || this.#maintenance.state === 'ended';
  }

  /** Notes which nodes are down before the work begins. If that fails, the next look counts. */
  async noteStart(): Promise<void> {
    await this.#look().catch(() => undefined);
  }

  /** Watches until the work is done. */
  async during<T>(work: Promise<T>): Promise<T> {
    const done = new AbortController();
    // An error that lasts comes up again afterwards.
    const watching = poll(Infinity, () => this.#look().then(() => this.isOver || null), done.signal).catch(
      () => null,
    );
    return work.finally(() => {
      done.abort();
      return watching;
    });
  }

  /**
   * Waits until responses from after this call show that all nodes have caught up.
   * @param graceMs how long they may still go down, if none was seen to
   * @returns false: the time or the maintenance is over
   */
  awaitBack(withinMs: Ms, graceMs: Ms, signal: AbortSignal): Promise<boolean> {
    const from = performance.now();
    let goodLooks = 0;
    const attempt = async (isLast: boolean): Promise<boolean | null> => {
      const [elapsedMs, before] = [performance.now() - from, goodLooks];
      goodLooks = 0;
      const { waiting, ageMs } = await this.#look();
      if (this.isOver) return false;
      if (waiting.length === 0 && ageMs < elapsedMs) goodLooks = before + 1;
      if (waiting.length > 0)
        say(
          `not back yet: ${waiting
            .map(({ why }) => why.text)
            .sort()
            .join(' ')}`,
        );
      else if (!this.#hasSeenStop && this.#maintenance.nodes.length > 0 && elapsedMs < graceMs)
        say(
          `no node was seen to stop; watching for ${formatDuration(graceMs)} in case one still does (--grace)`,
        );
      else if (goodLooks >= STEADY_LOOKS) return true;
      else say('confirming that all have caught up');
      const isTooLate = this.#maintenance.state === 'overdue' && elapsedMs > graceMs + OVERDUE_MS;
      return isLast || isTooLate ? false : null;
    };
    return poll(withinMs, attempt, signal);
  }

  async #look(): ReturnType<Api['progress']> {
    const { id, endsAt } = this.#maintenance;
    const [maintenance, progress] = await Promise.all([this.#api.get(id), this.#api.progress(id)]).catch(
      (cause: unknown) => {
        const isHopeless =
          isTransient(cause) && Date.now() > Math.max(Date.parse(endsAt), this.#lookedAt) + OUTAGE_MS;
        throw isHopeless ? new Error(`the maintenance is past its end: ${cause.message}`) : cause;
      },
    );
    if (this.#isHeld && maintenance.state === 'overdue' && this.#maintenance.state !== 'overdue')
      say('the time of --for is over: the nodes stay reserved, but their alerts are sent');
    this.#maintenance = maintenance;
    this.#lookedAt = Date.now();
    const down = downIn(progress.waiting);
    this.#hasSeenStop ||= !down.isSubsetOf((this.#downAtFirst ??= down));
    if (this.isOver)
      say(
        `the maintenance ended at ${maintenance.endsAt}, before the work did: its nodes aren’t reserved, and their alerts are sent`,
      );
    return progress;
  }
}
