import type { MetricSample, Rule, Rules } from '#lib/consensus/readings/rules.ts';

import type { System } from './system.ts';

/** How to find the clusters of a system in stored series: its own, or those of one exporter. */
export interface SeriesSource<Own extends string = never> {
  /** Stored with each cluster. */
  readonly id: string;
  /** Its endpoints and fields aren't used. */
  readonly system: System;
  /** Every member has one of these metrics, in any role. */
  readonly markers: readonly string[];
  /** For markers that other processes have too. */
  readonly isMember?: (marker: MetricSample) => boolean;
  /**
   * The fields of a member, as for an endpoint. Besides, `isOut` says that it runs but takes no part, and `isInconclusive`
   * that its role alone is no reason to show a cluster.
   */
  readonly rules: Rules<Own>;
  /** The labels that the rules read. */
  readonly labels?: readonly string[];
  /** Labels of the markers that tell its clusters apart, besides those for all systems. */
  readonly clusterLabels?: readonly string[];
  /** The label with a member's address, if one target may report on several. */
  readonly memberLabel?: string;
  /** The target is another process, so the member may be up without it. */
  readonly isExporter?: true;
}

export const SINCE_RISE = ':ms_since_rise';
/** How long before the last scrape a counter was last seen to rise, in milliseconds; null: not in the last minutes. */
export const sinceRise = (counter: string): Rule => ({ metric: counter + SINCE_RISE });

/** A metric that rules can read: the number of members, if all were read and none of them leads. */
export const MEMBERS_WITHOUT_LEADER = 'members:without_leader';

/** `value` if a member has this metric at all. */
export const ifPresent = (metric: string, value: string): Rule => ({ metric, map: { '~.*': value } });

/** A number of voters; null if no cluster has that many, as when another program uses the same name. */
export const votersIn = (metric: string): Rule => ({ metric, capture: String.raw`^([1-9]\d?)$`, scale: 1 });
