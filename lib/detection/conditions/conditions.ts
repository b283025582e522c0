import { CONDITION_FLAGS } from '#lib/model/clusters/node-condition.ts';
import type { NodeCondition } from '#lib/model/clusters/node-condition.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Decision } from '../suspicion/verdict.ts';
import type { NodePlan } from '../plan.ts';
import { ErrorRate } from './error-rate.ts';
import { Slowness } from './slowness.ts';
import { Stability } from './stability.ts';

const MIN_LATE_MS: Ms = 1000;

/** What may be wrong with a node besides its state. */
export class Conditions {
  readonly errors: ErrorRate;
  readonly slowness: Slowness;
  readonly stability: Stability;
  /** By its service discovery. */
  isNotReady = false;

  /** @param restored those from before our restart @param now monotonic */
  constructor({ etaMs, allowedMs = 0, isCheck }: NodePlan, restored: readonly NodeCondition[], now: Ms) {
    const lateMs = Math.max(MIN_LATE_MS, etaMs, allowedMs);
    this.errors = new ErrorRate(restored.find((each) => each.kind === 'errors') ?? null, now);
    this.slowness = new Slowness(etaMs, lateMs, restored.find((each) => each.kind === 'slow') ?? null, now);
    this.stability = new Stability(
      etaMs,
      restored.find((each) => each.kind === 'flapping' || each.kind === 'restarts') ?? null,
      isCheck,
    );
  }

  hasAny(): boolean {
    return (
      this.isNotReady ||
      (this.stability.condition ?? this.errors.condition ?? this.slowness.condition) !== null
    );
  }

  /** Adds them to a decision, worst first, with their flags. A node that is flapping stays recovering instead of up. */
  addTo(decision: Decision): Decision {
    if (!this.hasAny()) return decision;
    const readiness = { condition: this.isNotReady ? ({ kind: 'unready' } as const) : null };
    const conditions = [this.stability, readiness, this.errors, this.slowness].flatMap(
      ({ condition }): NodeCondition | [] => condition ?? [],
    );
    const flags = [
      ...new Set([...decision.flags, ...conditions.flatMap(({ kind }) => CONDITION_FLAGS[kind])]),
    ];
    const state = decision.state === 'up' && flags.includes('flapping') ? 'recovering' : decision.state;
    return { ...decision, state, flags, conditions };
  }
}
