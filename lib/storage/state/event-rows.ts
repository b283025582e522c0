import type { Selectable } from 'kysely';
import { EVENT_KINDS, SEVERITIES } from '#lib/model/event.ts';
import type { Event, JsonObject, NewEvent, Severity } from '#lib/model/event.ts';

import type { Schema } from './schema.ts';

/** Parses a stored enum value. This must be very cheap, since a log may be read by the ten thousand events. */
const parserOf = <T extends string>(values: readonly T[]): ((text: string) => T) => {
  const known = new Map<string, T>(values.map((value) => [value, value]));
  return (text) => {
    const value = known.get(text);
    if (value === undefined) throw new Error(`the database holds an unknown word: ${text}`);
    return value;
  };
};

const kindOf = parserOf(EVENT_KINDS);
export const severityOf: (text: string) => Severity = parserOf(SEVERITIES);

export const rowToEvent = (row: Selectable<Schema['event']>): Event => ({
  id: String(row.id),
  key: row.key,
  at: row.at,
  kind: kindOf(row.kind),
  severity: severityOf(row.severity),
  monitor: row.monitor,
  actor: row.actor,
  cluster: row.cluster,
  node: row.node,
  title: JSON.parse(row.title) as Event['title'], // written by eventToRow below
  detail: JSON.parse(row.detail) as JsonObject,
});

export const eventToRow = (event: NewEvent) => ({
  key: event.key,
  at: event.at,
  kind: event.kind,
  severity: event.severity,
  monitor: event.monitor,
  actor: event.actor,
  cluster: event.cluster,
  node: event.node,
  title: JSON.stringify(event.title),
  detail: JSON.stringify(event.detail),
});
