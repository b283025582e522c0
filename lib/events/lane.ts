import type { JsonObject } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

export const LANE_KINDS = ['level', 'state', 'role', 'alert', 'writes'] as const;
export type LaneKind = (typeof LANE_KINDS)[number];

export interface Segment {
  readonly from: Ms;
  readonly to: Ms;
  readonly value: string;
  readonly detail: JsonObject;
}

export interface Lane {
  readonly kind: LaneKind;
  readonly subject: string;
  readonly segments: readonly Segment[];
}
