import { Glyph } from '#components/marks/glyphs.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { Flags, StateMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { grouped, phiText } from '#lib/view/format/number.ts';

const LOG_COLUMNS = [
  'ui.role',
  'ui.term',
  'ui.names',
  ['ui.commit', 'num'],
  ['ui.applied', 'num'],
  ['ui.lag', 'num'],
] as const;

/** All members with the status that they report. */
export const MemberTable = ({
  cluster,
  nodes,
}: {
  cluster: ClusterDto;
  nodes: ReadonlyMap<string, NodeRowDto>;
}) => {
  const t = useTranslations();
  const hasLog = cluster.protocol !== 'none';
  return (
    <Table
      columns={['ui.state', 'ui.node', ...(hasLog ? LOG_COLUMNS : []), ['ui.suspicion', 'num'], 'ui.place']}
    >
      {cluster.members.map((member) => {
        const row = nodes.get(member.node);
        return (
          <tr key={member.node} data-node={member.node}>
            <td>
              <StateMark state={shownState(member)} />
            </td>
            <td>
              <Link href={nodeHref(member.node)} className="font-strong">
                <Name kind="node" id={row?.name ?? member.node} />
              </Link>
              <Flags flags={row?.flags ?? []} />
            </td>
            {hasLog && (
              <>
                <td>
                  <span className="inline-flex items-center gap-1.5">
                    {member.role === 'leader' && <Glyph name="leader" />}
                    {cluster.leader === null && member.nativeRole !== null
                      ? member.nativeRole
                      : t(`ui.role.${member.role}`)}
                  </span>
                </td>
                <td>{member.term?.text ?? '?'}</td>
                <td className={member.agrees === false ? 'text-suspect-ink' : ''}>
                  {cluster.leader === null ? '–' : (member.leader ?? '?')}
                </td>
                <td className="num">{grouped(member.commitIndex)}</td>
                <td className="num">{grouped(member.appliedIndex)}</td>
                <td className="num">{member.lag ?? '?'}</td>
              </>
            )}
            <td className="num">
              <b>{phiText(member.phi)}</b>{' '}
              <span className="text-ink-3">/ {phiText(row?.downLimit ?? null)}</span>
            </td>
            <td className="text-ink-2">{[row?.labels.zone, row?.labels.host].filter(Boolean).join(', ')}</td>
          </tr>
        );
      })}
    </Table>
  );
};
