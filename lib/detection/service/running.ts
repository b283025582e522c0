import type { Hold } from '#lib/model/targets/hold.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Timer } from '#lib/runtime/wheel.ts';
import type { Prober } from '#lib/systems/service/probers.ts';

/** An endpoint that is being probed. */
export interface Running {
  /** That of its `spec`, which a heartbeat then doesn't have to load. */
  readonly key: string;
  readonly spec: ProbeSpec;
  /** What the wheel calls for an extra probe; null: there was none yet. */
  onExtra: Timer | null;
  index: number;
  isRemoved: boolean;
  /** Null: not probed yet, or it couldn't be created. */
  prober: Prober | null;
  isInFlight: boolean;
  /** Why the gate has held back its last probe, and what ends that wait; null: it hasn't. */
  held: { readonly hold: Hold; readonly end: () => void } | null;
  freshNext: boolean;
  /** Whether its last probe failed. */
  isFailing: boolean;
  /** When its last probe was refused; null: it wasn't. */
  refusedAt: Ms | null;
  /** For an endpoint other than the liveness probe: that one of its node. */
  liveness: Running | undefined;
  /** Whether its connection was closed since the last response. */
  isReset: boolean;
  resetsIgnoredUntil: Ms;
  /** Whether its next probe needs a new connection, because the last one was closed or refused. */
  isClosed: boolean;
  /** For an endpoint of a member: the last tick at which it was probed, or another member was for it. */
  scheduledAt: Ms;
  /** Decides at which of its ticks it is probed while its cluster is calm. */
  offset: number;
  /** For a liveness probe: when the member's status last stood in for it. Minus infinity: it doesn't now. */
  stoodInAt: Ms;
  /** The same endpoint of all members, if one can respond for all. */
  sharing: { readonly entries: readonly Running[]; rotations: number } | null;
  /** Whether its next response is for all of these. */
  isForAll: boolean;
}

export const runningOf = (spec: ProbeSpec): Running => ({
  key: spec.key,
  spec,
  onExtra: null,
  index: 0,
  isRemoved: false,
  prober: null,
  isInFlight: false,
  held: null,
  freshNext: false,
  isFailing: false,
  refusedAt: null,
  liveness: undefined,
  isReset: false,
  resetsIgnoredUntil: 0,
  isClosed: false,
  scheduledAt: -Infinity,
  offset: 0,
  stoodInAt: -Infinity,
  sharing: null,
  isForAll: false,
});
