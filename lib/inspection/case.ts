import type { ClusterStatus, Projection } from '#lib/events/projection.ts';
import { findingsIn, isRemark } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Clue } from '#lib/model/evidence/clue.ts';
import type { Found } from '#lib/model/evidence/evidence.ts';
import type { Ms } from '#lib/model/time.ts';

import { cluesIn, NEW_MS, quotesIn, USUAL_MS } from './logged.ts';
import type { MemberLog } from './logged.ts';
import { LOOK_MS } from './pace.ts';
import type { Progress } from './pace.ts';
import { withEarlier } from './wordings.ts';
import type { Period } from './wordings.ts';

/** Connections that were being opened to a member fail for a while after it is back. */
const RETURNED_MS: Ms = 15_000;
const MAX_LOGS = 40;

/** What is known of the trouble of one cluster. It outlasts the trouble for a while, to tell the next one from it. */
export class Case implements Progress {
  looks = 0;
  lookedAt: Ms = -Infinity;
  reads = 0;
  readAt: Ms = -Infinity;
  /** Wall clock. Null: it is over. */
  since: Ms | null = null;
  /** The troubles before this one, by the wall clock. */
  skipped: readonly Period[] = [];
  hasNews = false;
  readonly #findings = new Set<string>();
  readonly #logs = new Map<string, MemberLog>();
  #sampled: readonly Clue[] = [];
  #stored = '';

  get hasMeasuredFault(): boolean {
    return this.#sampled.length > 0;
  }

  /** Takes the present verdict of a cluster in trouble. */
  follow(cluster: ClusterStatus, since: Ms): void {
    this.since ??= since;
    const before = this.#findings.size;
    for (const { kind, effect, subjects } of findingsIn(cluster))
      if (effect !== 'none' && effect !== 'weakens') this.#findings.add(kind);
      else if (kind === 'down') for (const node of subjects) this.#findings.add(`${kind} ${node}`);
    if (this.#findings.size === before) return;
    this.hasNews = true;
    this.reads = Math.min(this.reads, 1);
  }

  /** Call it while the cluster is well. @returns whether nothing needs to be remembered any more */
  end(now: Ms): boolean {
    // A member goes on logging for a moment after its cluster works again.
    if (this.since !== null)
      this.skipped = [...this.skipped, { from: this.since - LOOK_MS, to: now + RETURNED_MS }];
    this.skipped = this.skipped.filter(({ to }) => now - to < USUAL_MS + NEW_MS);
    [this.since, this.looks, this.reads, this.#sampled, this.#stored] = [null, 0, 0, [], ''];
    this.#findings.clear();
    this.#logs.clear();
    return this.skipped.length === 0;
  }

  /** The earlier troubles, without any part of this one. */
  earlier(): Period[] {
    return this.skipped.map(({ from, to }) => ({
      from,
      to: Math.min(to, (this.since ?? Infinity) - RETURNED_MS),
    }));
  }

  takeLog(log: MemberLog): void {
    const key = `${log.node} ${log.source}`;
    if (this.#logs.has(key) || this.#logs.size < MAX_LOGS)
      this.#logs.set(key, {
        ...log,
        wordings: withEarlier(this.#logs.get(key)?.wordings ?? [], log.wordings),
      });
  }

  /** What an inspection shows replaces what the last one has shown. */
  takeSampled(node: NodeId, clues: readonly Clue[]): void {
    this.#sampled = [...this.#sampled.filter((each) => each.node !== node), ...clues];
  }

  faults({ nodes }: Projection): Clue[] {
    const isOfAbsence = ({ peer, lastAt }: Clue): boolean =>
      peer !== undefined && lastAt < (nodes.get(peer)?.since ?? 0) + RETURNED_MS;
    return [...cluesIn([...this.#logs.values()]).filter((clue) => !isOfAbsence(clue)), ...this.#sampled];
  }

  /** What there is to store of the logs; null: nothing but counts and times has changed. */
  news(cluster: ClusterStatus, subjects: readonly NodeId[], isForced: boolean): Found | null {
    const logs = [...this.#logs.values()];
    const found = {
      quotes: quotesIn(logs, this.since ?? Infinity),
      unlogged: subjects.filter((node) => logs.every((each) => each.node !== node)),
      named: findingsIn(cluster).flatMap((each) => (isRemark(each) ? [] : (each.setting ?? []))),
    };
    const key = JSON.stringify([found.quotes.map(({ node, line }) => [node, line]), found.named]);
    const isSame = key === (this.#stored || '[[],[]]');
    this.#stored = key;
    return isSame && !isForced ? null : found;
  }
}
