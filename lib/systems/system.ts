import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import type { OwnSetting, SystemForm } from '#lib/model/targets/system-form.ts';

import type { Inspections } from './inspection.ts';
import type { KeyChart } from './key-charts.ts';
import type { OnKubernetes } from './pod-preset.ts';

/** Everything that Quorate knows about one kind of system. */
export interface System<Own extends string = never> extends Adapter<Own> {
  /** Its name on pages, as its makers write it. */
  readonly name: string;
  /** The versions with which it was tried on a real cluster, as its page in the manual says; null: none. Absent: it is no product. */
  readonly tried?: string | null;
  /** The keys that it takes besides those of all systems. */
  readonly settings?: readonly OwnSetting[];
  readonly form?: Omit<SystemForm, 'settings'>;
  /** Alerting rules for this system, besides those for all. They are used while it is monitored. */
  readonly rules?: readonly BuiltinRule[];
  /** Absent: its pods need the annotation for their port. */
  readonly kubernetes?: OnKubernetes;
  /** The questions that a member is asked when it gets into trouble. */
  readonly inspections?: Inspections;
  /** The few charts that tell most about it. */
  readonly charts?: readonly KeyChart[];
}
