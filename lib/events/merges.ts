import type { AlertStatus, Projection } from './projection.ts';

type Merges = Pick<Projection, 'merges'>;

/** Enough for the resolved alerts that lists show. */
const MAX_MERGES = 2000;

/** The incident that has taken the place of one. An alert may name an incident that was merged a moment before. */
export const afterMerges = <Id extends string | undefined>({ merges }: Merges, id: Id): Id | string =>
  (id === undefined ? undefined : merges.get(id)) ?? id;

/** An alert with the incident that it belongs to by now. Returns the same object if that is the one that it names. */
export const inMergedIncident = <Alert extends Pick<AlertStatus, 'incident'>>(
  known: Merges,
  alert: Alert,
): Alert => {
  const incident = afterMerges(known, alert.incident);
  return incident === alert.incident ? alert : { ...alert, incident };
};

/** Notes a merge. Chains are shortened, so that each entry names their end. */
export const noteMerge = (merges: Map<string, string>, from: string, into: string): void => {
  const end = afterMerges({ merges }, into);
  for (const [earlier, target] of merges) if (target === from) merges.set(earlier, end);
  merges.set(from, end);
  for (const oldest of merges.keys().take(Math.max(0, merges.size - MAX_MERGES))) merges.delete(oldest);
};
