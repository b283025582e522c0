import { useState } from 'react';

import { useTranslations } from '#components/translations.tsx';
import { show } from '#lib/dashboards/display.ts';
import { rowsOf, sortRows } from '#lib/dashboards/frame.ts';
import { visible } from '#lib/messages/visible.ts';

import { Toned } from './readings.tsx';
import type { Drawn } from './use-panel-data.ts';

const MAX_ROWS = 200;

/** Columns that can be sorted. */
export const DataTable = ({ panel, data, reader }: Drawn) => {
  const t = useTranslations();
  const [sort, setSort] = useState(panel.sort ?? { column: '', isDescending: false });
  const frame = sortRows(data.frames[0] ?? [], sort.column, sort.isDescending);
  const rows = rowsOf(frame);
  return (
    <>
      <table className="grid-table">
        <thead>
          <tr>
            {frame.map(({ title, type }, i) => (
              <th
                key={i}
                scope="col"
                className={type === 'number' ? 'num' : ''}
                aria-sort={
                  title === sort.column ? (sort.isDescending ? 'descending' : 'ascending') : undefined
                }
              >
                <button
                  type="button"
                  onClick={() =>
                    setSort({ column: title, isDescending: title === sort.column && !sort.isDescending })
                  }
                >
                  {visible(title)}
                  {title === sort.column && (sort.isDescending ? ' ↓' : ' ↑')}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, MAX_ROWS).map((row) => (
            <tr key={row}>
              {frame.map((field, i) => (
                <td key={i} className={field.type === 'number' ? 'num' : ''}>
                  <Toned {...show(field.values[row] ?? null, field, reader)} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > MAX_ROWS && <p className="note">{t('dashboards.cut', { count: MAX_ROWS })}</p>}
    </>
  );
};

/** Lines of logs, the newest first. */
export const LogLines = ({
  data: {
    frames: [frame = []],
  },
  reader,
}: Drawn) => (
  <ol className="text-12">
    {rowsOf(frame).map((row) => (
      <li key={row} className="border-b border-line py-1 wrap-anywhere">
        {frame
          .filter(({ name }) => name !== 'labels')
          .map((field, i) => (
            <span key={i} className={`mr-2 ${field.type === 'time' ? 'text-ink-3' : 'font-mono'}`}>
              {show(field.values[row] ?? null, field, reader).text}
            </span>
          ))}
      </li>
    ))}
  </ol>
);
