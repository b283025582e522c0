import type { Reader } from '#lib/messages/unit-text.ts';
import { join } from './combine.ts';
import { isReduced } from './dashboard.ts';
import type { Panel } from './dashboard.ts';
import { fieldOf, rowsOf } from './frame.ts';
import type { Frame } from './frame.ts';
import { isList } from './panel-data.ts';
import type { PanelData } from './panel-data.ts';
import { readingsOf } from './readings.ts';
import type { Cell } from './reducers.ts';

/** Spreadsheets run a cell that begins like this, even in quotes. */
const FORMULA = /^(?:\s*[=+\-@＝＋－＠]|[\t\r\n])/;
/** Without it, Excel doesn't read UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF';

const cellText = (cell: Cell = null): string =>
  typeof cell === 'string'
    ? `"${FORMULA.test(cell) ? "'" : ''}${cell.replaceAll('"', '""')}"`
    : String(cell ?? '');

const tableOf = (panel: Panel, data: PanelData, reader: Reader): Frame => {
  if (!isReduced(panel.kind) && !isList(panel, data.frames)) return join(data.frames);
  const readings = readingsOf(panel, data, reader);
  return [
    fieldOf(
      'Name',
      'string',
      readings.map(({ name }) => name),
    ),
    fieldOf(
      'Value',
      'number',
      readings.map(({ value }) => value),
    ),
  ];
};

/** What a panel shows as CSV (RFC 4180). Numbers are neither rounded nor scaled, and times are in UTC. */
export const csvOf = (panel: Panel, data: PanelData, reader: Reader): string => {
  const table = tableOf(panel, data, reader);
  const rows = rowsOf(table).map((row) =>
    table.map(({ type, values: { [row]: cell } }) =>
      type === 'time' && typeof cell === 'number' ? new Date(cell).toISOString() : cellText(cell),
    ),
  );
  return (
    BYTE_ORDER_MARK +
    [table.map(({ title }) => cellText(title)), ...rows].map((cells) => `${cells.join(',')}\r\n`).join('')
  );
};
