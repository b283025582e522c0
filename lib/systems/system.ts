import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';

import type { KeyChart } from './key-charts.ts';

/** Everything that Quorate knows about one kind of system. */
export interface System<Own extends string = never> extends Adapter<Own> {
  /** Its name on pages, as its makers write it. */
  readonly name: string;
  /** Alerting rules for this system, besides those for all. They are used while it is monitored. */
  readonly rules?: readonly BuiltinRule[];
  /** The few charts that tell most about it. */
  readonly charts?: readonly KeyChart[];
}
