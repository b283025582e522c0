import { sql } from 'kysely';

import type { Dialect } from '../state/dialect.ts';

/** A B-tree refuses entries above 2.7 kB, so it has the digest of a text. Only immutable functions may be used. */
export const digestOf = (text: string): string =>
  String.raw`sha256(decode(replace(${text}, E'\\', E'\\\\'), 'escape'))`;

/** PostgreSQL can't look into JSON that has an escaped NUL or lone surrogate anywhere, so these become plain text. */
const jsonOf = (text: string): string => String.raw`replace(${text}, E'\\u', E'\\/u')::jsonb`;
/** A text as it is found in the result of `jsonOf`. */
const asFound = (text: string): string => String(JSON.parse(JSON.stringify(text).replaceAll('\\u', '\\/u')));

/** Parts of indexes, which queries must repeat. */
export const ALERT_ID = `${jsonOf('detail')} #>> '{alert,id}'`;
export const IS_RESOLUTION = `kind = 'alert.resolved' and ${jsonOf('detail')} #>> '{alert,firedAt}' is not null`;

export const POSTGRES: Dialect = {
  unique: (column) => sql.raw(digestOf(column)),
  isUntil: (to) => sql`at <= ${to}`,
  namesAlert: (id) => sql`strpos(detail, ${JSON.stringify(id)}) > 0
    and (${sql.raw(ALERT_ID)} = ${asFound(id)} or ${sql.raw(jsonOf('detail'))} -> 'alerts' ? ${asFound(id)})`,
  firings: (ids, from, to) => sql`
    select asked.id, count(*) as count
    from unnest(${ids}::text[], ${ids.map(asFound)}::text[]) as asked (id, found)
    join quorate.event on ${sql.raw(digestOf(ALERT_ID))} = ${sql.raw(digestOf('asked.found'))}
    where kind = 'alert.firing' and at between ${from} and ${to}
    group by asked.id`,
  resolutions: (from, to) => sql`
    select count(*) as count from quorate.event where ${sql.raw(IS_RESOLUTION)} and at between ${from} and ${to}`,
};
