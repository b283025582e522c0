import type { Receiver } from './route.ts';

/**
 * What identifies each integration of a receiver, as in Alertmanager: its type, and its position among those of that
 * type, as in `slack/0`. So an edit of the receiver's other types doesn't change it.
 */
export const integrationIds = (receiver: Receiver | undefined): string[] =>
  (receiver?.integrations ?? []).map(
    ({ kind }, index, all) => `${kind}/${all.slice(0, index).filter((other) => other.kind === kind).length}`,
  );
