import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

/** A firing or resolved alert, as notifications report it. */
export interface RoutedAlert {
  readonly id: string;
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: Ms;
  /** When its condition began to hold; absent: at `startsAt`. */
  readonly activeAt?: Ms;
  /** Null while the alert fires. */
  readonly endsAt: Ms | null;
  /** When it last changed between firing and resolved. */
  readonly changedAt: Ms;
  readonly generatorUrl: string;
  /** The incident that the alert belongs to, if any. */
  readonly incident?: string | undefined;
  /** The clusters of its node when it began to fire. */
  readonly clusters?: readonly string[] | undefined;
  /** It comes from a built-in rule. */
  readonly isBuiltin?: true;
  /** Its cluster is a single server, whose every restart loses its quorum. */
  readonly isAlone?: true;
  /** The ids of the receivers that it names; absent: the routes decide. */
  readonly addressees?: readonly string[];
}

/** The cluster that an alert is about. The label that is sent for a node's alert may be an external one. */
export const clusterIdOf = ({
  clusters,
  labels,
}: Pick<RoutedAlert, 'clusters' | 'labels'>): string | undefined => clusters?.[0] ?? labels.cluster;

/** What routes select an alert by besides its labels. Its resolution takes the same way, so it counts as firing. */
export const routingContext = ({ clusters, incident }: Omit<AlertContext, 'state'>): AlertContext => ({
  clusters,
  incident,
  state: 'firing',
});
