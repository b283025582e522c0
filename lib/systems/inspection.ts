import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { ClueFault } from '#lib/model/evidence/clue.ts';
import type { InspectionName, LogLine, Table } from '#lib/model/evidence/evidence.ts';
import { cut, withoutSecrets } from '#lib/model/evidence/redact.ts';
import type { Ms } from '#lib/model/time.ts';

/** What the response to an inspection tells. */
export interface Inspected {
  readonly table?: Table;
  readonly fault?: ClueFault | undefined;
  readonly lines?: readonly LogLine[];
  /** With their secrets, which the caller takes out. */
  readonly settings?: Readonly<Record<string, string>>;
}

/** A question that only reads. It is asked when a member gets into trouble; `settings` also now and then. */
export interface Inspection {
  /** How a person would ask it. */
  readonly command: string;
  /** The permission that it needs, if the login of the manual may lack it. */
  readonly grant?: string;
  /** As a function, it depends on what the member has reported. Null: this member can't answer it. */
  readonly request: RequestKind | ((known: Fields) => RequestKind | null);
  /** It goes to the address and with the login of the read check. */
  readonly isOfClients?: true;
  /** Any member answers for all, so only one is asked. */
  readonly ofCluster?: true;
  /** How often it is asked over one connection, `SAMPLE_MS` apart, to see whether something moves. Absent: once. */
  readonly samples?: number;
  /** @param body a text that isn't JSON is a string @throws if the response is something else */
  readonly read: (body: JsonValue, samples: readonly JsonValue[]) => Inspected;
}

export type Inspections = Readonly<Partial<Record<InspectionName, Inspection>>>;

/** A disk that takes this long for one sync is slow. */
export const SAMPLE_MS: Ms = 250;
/** For a request that costs next to nothing. They span more than two seconds. */
export const SAMPLES = 10;

/** Whether one sync was under way in two samples in a row. @param syncs what tells each sample's sync from others; null: none */
export const syncFaultOf = (syncs: readonly (string | null)[]): ClueFault | undefined =>
  syncs.some((sync, i) => sync !== null && sync === syncs[i - 1]) ? 'sync-slow' : undefined;

const MAX_ROWS = 12;
const MAX_CELL = 300;

type Cell = string | number | boolean | null | undefined;

/** A row as a server sends it. */
export const Row = z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()]));

/** The first few of some rows, without the columns that are empty. */
export const tableOf = (rows: readonly Readonly<Record<string, Cell>>[]): Table => {
  const shown = rows.slice(0, MAX_ROWS);
  const columns = [...new Set(shown.flatMap(Object.keys))].filter((name) =>
    shown.some((row) => (row[name] ?? '') !== ''),
  );
  return {
    columns,
    rows: shown.map((row) => columns.map((name) => cut(withoutSecrets(String(row[name] ?? '')), MAX_CELL))),
    more: rows.length - shown.length,
  };
};

/** One row for each value of an object that has one. */
export const propertiesOf = (values: Readonly<Record<string, Cell>>): Table =>
  tableOf(Object.entries(values).flatMap(([name, value]) => ((value ?? '') === '' ? [] : { name, value })));

/** How often each row occurs, the most frequent first. */
export const countsOf = (rows: readonly Readonly<Record<string, Cell>>[]): Table =>
  tableOf(
    [...Map.groupBy(rows, (row) => JSON.stringify(row)).values()]
      .sort((a, b) => b.length - a.length)
      .map((same) => ({ count: same.length, ...same[0] })),
  );

/** The values of nested objects by their paths, as `a.b`. */
export const flattened = (value: unknown, path = ''): Record<string, string> => {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return { [path]: typeof value === 'string' ? value : JSON.stringify(value ?? null) };
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, each]) =>
      Object.entries(flattened(each, path ? `${path}.${key}` : key)),
    ),
  );
};

/** Settings without those that the system changes by itself. */
export const settingsOf = (all: Readonly<Record<string, string>>, leftOut?: RegExp): Inspected => ({
  settings: Object.fromEntries(Object.entries(all).filter(([name]) => leftOut?.test(name) !== true)),
});
