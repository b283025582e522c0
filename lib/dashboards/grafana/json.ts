import { z } from 'zod';

import type { Gap } from '../dashboard.ts';
import { patternOf } from '../pattern.ts';

/** Schemas for Grafana's JSON, whose fields have changed their types over the years. What is malformed counts as absent. */

export type Json = Readonly<Record<string, unknown>>;

/** A row of the grid with the gap below it. */
export const ROW_PX = 38;

export const text = z.union([z.string(), z.number().transform(String)]).catch('');
export const flag = z.boolean().catch(false);
export const number = z
  .union([z.number(), z.string().trim().min(1).transform(Number).pipe(z.number())])
  .nullable()
  .catch(null);
export const anything = z.unknown().optional();
export const record = z.record(z.string(), z.unknown()).catch({});
export const list = <Item extends z.ZodType>(item: Item) => z.array(item).catch([]);
export const object = <Shape extends z.ZodRawShape>(shape: Shape) => {
  const schema = z.object(shape);
  return schema.catch(() => schema.parse({}));
};

/** The type of a data source, or in old dashboards its name. */
export const datasource = z
  .union([z.string().transform((uid) => ({ type: '', uid })), z.object({ type: text, uid: text })])
  .catch({ type: '', uid: '' });
/** The type of a data source as far as the dashboard tells it; empty: unknown. */
export type TypeOfSource = (source: z.output<typeof datasource>) => string;

/** Collects what can't be taken over. */
export class Gaps {
  readonly #all = new Map<string, Gap>();

  /** The numbers are right without it. */
  note(what: Gap['what'], detail: string): void {
    this.#all.set(`note ${what} ${detail}`, { what, detail, hidesData: false });
  }

  /** The numbers may be wrong without it. */
  withhold(what: Gap['what'], detail: string): void {
    this.#all.set(`withhold ${what} ${detail}`, { what, detail, hidesData: true });
  }

  /** Whether a pattern is valid. If not, that is a gap. */
  accepts(pattern: string): boolean {
    try {
      patternOf(pattern);
      return true;
    } catch {
      this.withhold('option', pattern);
      return false;
    }
  }

  list(): Gap[] {
    return [...this.#all.values()];
  }
}

/** An empty list isn't stored. */
export const unlessEmpty = <T>(items: T[]): T[] | undefined => (items.length === 0 ? undefined : items);
