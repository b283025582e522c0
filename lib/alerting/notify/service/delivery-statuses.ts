import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { Ms } from '#lib/model/time.ts';
import type { OutboxRow } from '#lib/storage/state/state-store.ts';

/** The status of the last notification, either of an alert or of a receiver as a whole. */
export interface LastDelivery {
  readonly state: OutboxRow['state'];
  readonly receiver: string;
  /** When it was accepted or given up; before that, when it was created. Null: not attempted yet. */
  readonly at: Ms | null;
  readonly error: string | null;
}

/** The status of a message, without its body. */
type Remembered = Pick<
  OutboxRow,
  'state' | 'receiver' | 'attempts' | 'createdAt' | 'settledAt' | 'lastError'
>;

/** Remembers how the last notification of each alert and each receiver went. */
export const createDeliveryStatuses = (nameOf: (receiver: string) => string) => {
  const lastOfAlert = new Map<string, Remembered>();
  const lastOfReceiver = new Map<string, Remembered>();
  const lastDelivery = (row: Remembered | undefined): LastDelivery | null =>
    row === undefined
      ? null
      : {
          state: row.state,
          receiver: nameOf(row.receiver),
          at: row.settledAt ?? (row.attempts > 0 ? row.createdAt : null),
          error: row.lastError,
        };
  return {
    /** @param alerts those that fire, or whose end a receiver still has to be notified of */
    keep: (row: OutboxRow, alerts: ReadonlyMap<string, Alert>): void => {
      const { state, receiver, attempts, createdAt, settledAt, lastError } = row;
      const remembered: Remembered = { state, receiver, attempts, createdAt, settledAt, lastError };
      for (const id of row.alerts) {
        const alert = alerts.get(id);
        // Skip messages about an earlier firing.
        if (alert === undefined || row.createdAt < (alert.firedAt ?? 0)) continue;
        const known = lastOfAlert.get(id);
        if (known === undefined || known.createdAt <= row.createdAt) lastOfAlert.set(id, remembered);
      }
      if (row.attempts > 0) lastOfReceiver.set(`${row.receiver}#${row.webhook}`, remembered);
    },
    forget: (alertId: string): void => void lastOfAlert.delete(alertId),
    ofAlert: (alertId: string): LastDelivery | null => lastDelivery(lastOfAlert.get(alertId)),
    ofReceiver: (receiver: string, webhook: number): LastDelivery | null =>
      lastDelivery(lastOfReceiver.get(`${receiver}#${webhook}`)),
    /** The status of an alert that has no message yet, because its group isn't due. */
    waiting: (receiver: string | null): LastDelivery | null =>
      receiver === null ? null : { state: 'waiting', receiver: nameOf(receiver), at: null, error: null },
  };
};
