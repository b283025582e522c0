import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

import type { AlertTransition } from '../alerting.ts';
import type { Alert } from '../rule.ts';
import { createTransitionStore } from './transition-store.ts';

const ended = ({ id, ruleId, labels, annotations, since, firedAt, value }: AlertStatus): AlertTransition => ({
  alert: {
    id,
    ruleId,
    labels,
    annotations,
    state: 'resolved',
    activeAt: since,
    firedAt,
    resolvedAt: null,
    keptSince: null,
    value: value ?? Number.NaN,
  },
  from: firedAt === null ? 'pending' : 'firing',
  to: 'resolved',
});

/**
 * Makes the event log, which pages show, agree with the stored alerts, which rules continue. If damage has cost events
 * or alerts, one would otherwise be listed forever, or fire without being listed. Nobody is notified.
 */
export const repairAlertLog = (
  log: StateLog,
  { alerts: logged }: Projection,
  stored: readonly Alert[],
): Promise<void> => {
  const active = stored.filter(({ state }) => state !== 'resolved');
  const ids = new Set(active.map(({ id }) => id));
  const isLogged = ({ id, state }: Alert): boolean =>
    logged.has(id) && (logged.get(id)?.state === 'pending') === (state === 'pending');
  const store = createTransitionStore({
    log,
    notifications: { changeFor: () => ({}) },
    termsOf: () => ({ limit: null }),
    incidentOf: ({ incident }) => incident,
    suppressionOf: () => ({ silencedBy: [], inhibitedBy: null }),
  });
  return store(
    [
      ...[...logged.values()].filter(({ id }) => !ids.has(id)).map(ended),
      ...active
        .filter((alert) => !isLogged(alert))
        .map((alert): AlertTransition => ({ alert, from: 'inactive', to: alert.state })),
    ],
    () => null,
  );
};
