import { VERSION_TABLES } from './state-store.ts';
import type { Attempt, OutboxRow, StateChange, VersionedKind } from './state-store.ts';

const foldEdits = <T extends { readonly id: string }>(
  all: readonly ({ readonly put: readonly T[]; readonly remove: readonly string[] } | undefined)[],
): { put: T[]; remove: string[] } => {
  const last = new Map<string, T | null>();
  for (const edits of all) {
    for (const id of edits?.remove ?? []) last.set(id, null);
    for (const record of edits?.put ?? []) last.set(record.id, record);
  }
  return {
    put: [...last.values()].filter((record) => record !== null),
    remove: [...last.keys()].filter((id) => last.get(id) === null),
  };
};

const MAX_EVENTS = 20_000;

/** One change with the effect that these have on alerts, notifications, pings, silences and acknowledgements. */
export const foldAlerting = (changes: readonly StateChange[]): StateChange => {
  const rows = new Map<string, OutboxRow>();
  const attempts = new Map<string, Attempt>();
  for (const change of changes) {
    for (const row of change.outbox ?? []) {
      rows.set(row.key, row);
      if (attempts.get(row.key)?.state === 'failed') attempts.delete(row.key);
    }
    for (const attempt of change.attempts ?? []) {
      attempts.set(attempt.key, attempt);
      const row = rows.get(attempt.key);
      if (row !== undefined && attempt.state !== 'waiting')
        rows.set(row.key, { ...row, ...attempt, payload: new Uint8Array() });
    }
    for (const key of change.discarded ?? []) rows.delete(key);
  }
  return {
    alerts: foldEdits(changes.map(({ alerts }) => alerts)),
    groups: foldEdits(changes.map(({ groups }) => groups)),
    pings: foldEdits(changes.map(({ pings }) => pings)),
    silences: changes.flatMap(({ silences = [] }) => silences),
    // Acknowledgements are events, and only apply to alerts that the event log has.
    events: changes
      .flatMap(({ events = [] }) => events)
      .filter(({ kind }) => kind.startsWith('alert.') || kind === 'silence.changed')
      .slice(-MAX_EVENTS),
    outbox: [...rows.values()],
    attempts: [...attempts.values()],
  };
};

/** The same with all their events and versions. */
export const foldChanges = (changes: readonly StateChange[]): StateChange => {
  const lists = ['events', ...(Object.keys(VERSION_TABLES) as VersionedKind[])] as const; // the type of its keys
  return {
    ...foldAlerting(changes),
    ...Object.fromEntries(
      lists.map((list) => [list, changes.flatMap<unknown>((change) => change[list] ?? [])]),
    ),
  };
};
