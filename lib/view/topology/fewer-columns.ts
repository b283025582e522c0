import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { MEMBER_MARKS } from '#lib/model/status.ts';

type Fleet = Pick<EmbedOf<'fleet'>, 'columns' | 'rows'>;
type Cell = Fleet['rows'][number]['cells'][number];

const joined = (cells: readonly Cell[]): Cell =>
  MEMBER_MARKS.map((mark) => ({
    mark,
    count: cells.flat().reduce((sum, each) => sum + (each.mark === mark ? each.count : 0), 0),
  })).filter(({ count }) => count > 0);

/** A fleet map whose calmest places are counted among the others, until the names of its columns fit. */
export const withFewerColumns = (
  { columns, rows }: Fleet,
  fit: (names: readonly string[]) => boolean,
): Fleet => {
  const troubleIn = (column: number): number =>
    rows.filter(({ cells }) => cells[column]?.some(({ mark }) => mark !== 'up' && mark !== 'leader')).length;
  const places = columns.flatMap(({ name }, i) => (name === '' ? [] : i));
  if (places.length < 2 || fit(columns.map(({ name }) => name))) return { columns, rows };
  const calmest = places.findLast((i) => places.every((other) => troubleIn(other) >= troubleIn(i)));
  const isKept = (_each: unknown, i: number): boolean => i !== calmest && places.includes(i);
  const fewer = {
    columns: [...columns.filter(isKept), { name: '', isDown: false }],
    rows: rows.map(({ cells, ...row }) => ({
      ...row,
      cells: [...cells.filter(isKept), joined(cells.filter((cell, i) => !isKept(cell, i)))],
    })),
  };
  return withFewerColumns(fewer, fit);
};
