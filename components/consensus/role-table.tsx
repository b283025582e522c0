import { Name } from '#components/marks/short-name.tsx';
import { Table } from '#components/marks/table.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { writeSpan } from '#lib/messages/duration.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { RoleHistory } from './use-role-history.ts';

const MAX_ROWS = 200;

/** The lanes as a table, newest first. */
export const RoleTable = ({ history, spanMs }: { history: RoleHistory; spanMs: Ms }) => {
  const t = useTranslations();
  const lang = useLang();
  const { now: end, clock } = useTimes();
  const from = end - spanMs;
  const rows = history.members
    .flatMap((member) => member.segments.map((segments) => ({ node: member.node, ...segments })))
    .filter((row) => row.to > from && row.from < end)
    .toSorted((a, b) => b.from - a.from || compareNaturally(a.node, b.node))
    .slice(0, MAX_ROWS);
  return (
    <Table
      label={t('consensus.roles')}
      columns={[
        'ui.since',
        ['consensus.until', 'max-sm:hidden'],
        ['consensus.lasted', 'num'],
        'consensus.member',
        'ui.role',
        'ui.names',
        ['ui.term', 'num'],
      ]}
      testId="role-table"
    >
      {rows.map((row) => (
        <tr key={`${row.node} ${row.from}`}>
          <td>{clock(Math.max(from, row.from))}</td>
          <td className="text-ink-3 max-sm:hidden">{row.to >= end ? '–' : clock(row.to)}</td>
          <td className="num">
            {writeSpan(wholeSeconds(Math.min(row.to, end) - Math.max(from, row.from)), lang)}
          </td>
          <td>
            <b>
              <Name kind="node" id={row.node} />
            </b>
          </td>
          <td>{t(`ui.role.${row.role}`)}</td>
          <td>
            {row.leader ?? (
              <span className="text-ink-3">
                {t(row.role === 'unknown' ? 'ui.not-reported' : 'consensus.none')}
              </span>
            )}
          </td>
          <td className="num">{row.term ?? '?'}</td>
        </tr>
      ))}
    </Table>
  );
};
