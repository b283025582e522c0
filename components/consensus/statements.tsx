import { SectionHead } from '#components/marks/section-head.tsx';
import { ShortName } from '#components/marks/short-name.tsx';
import { StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { Glyph, Marked } from '#components/marks/glyphs.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { grouped } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { useMemberNames } from './member-names.ts';

type Member = ClusterDto['members'][number];

const isRead = (member: Member): boolean => member.role !== 'unknown';
/** Some members only replicate the log, and don't report who leads. */
const isNeutral = ({ role, leader, term }: Member): boolean =>
  role === 'observer' && leader === null && term === null;
/** Members that disagree come first, then those that couldn't be read. */
const rank = (member: Member): number =>
  member.agrees === false ? 0 : isRead(member) ? (member.agrees === null ? 2 : 3) : 1;

const Verdict = ({ member }: { member: Member }) => {
  const t = useTranslations();
  if (!isRead(member) && member.isMaintained === true) return <StatusMark status="maintenance" />;
  if (!isRead(member) && member.state === 'down') return <StatusMark status="down" />;
  if (!isRead(member))
    return (
      <Marked
        glyph={member.state === 'up' ? 'unknown' : member.state}
        ink="text-unknown-ink"
        word={t('consensus.not-read')}
      />
    );
  if (isNeutral(member)) return <span className="text-ink-3">–</span>;
  if (member.agrees === true) return <Marked glyph="up" ink="text-ok-ink" word={t('consensus.agrees')} />;
  return (
    <Marked
      glyph={member.agrees === false ? 'suspect' : 'degraded'}
      ink="text-suspect-ink"
      word={t(member.agrees === false ? 'consensus.disagrees' : 'consensus.no-majority')}
    />
  );
};

const Named = ({ member, names }: { member: Member; names: ReadonlyMap<string, string> }) => {
  const t = useTranslations();
  if (!isRead(member)) return <span className="text-ink-3">?</span>;
  if (isNeutral(member)) return <span className="text-ink-3">–</span>;
  if (member.leader === null)
    return <Marked glyph="suspect" ink="text-suspect-ink" word={t('consensus.none')} />;
  return (
    <span className="inline-flex items-center gap-1.5">
      <Glyph name={member.agrees === true ? 'leader' : 'claim'} size={11} />
      <ShortName kind="node" name={member.leader} among={names} />{' '}
    </span>
  );
};

const useWhy = (cluster: ClusterDto) => {
  const t = useTranslations();
  return (member: Member): string | null => {
    const parts: string[] = [];
    const chosen = cluster.leader?.state === 'one' ? cluster.leader.node : null;
    if (!isRead(member)) {
      if (member.state !== 'up' && member.state !== 'down')
        parts.push(t('consensus.why-state', { state: t(`ui.state.${member.state}`) }));
      if (member.readError !== null) parts.push(t('consensus.why-error', { error: member.readError }));
    } else if (member.agrees === false && chosen !== null) {
      if (member.leader === null) parts.push(t('consensus.why-none', { chosen }));
      else if (member.leader !== chosen)
        parts.push(t('consensus.why-other', { leader: member.leader, chosen }));
      else if (member.term !== null)
        parts.push(t('consensus.why-term', { term: `${member.term.kind} ${member.term.text}` }));
    }
    return parts.length === 0 ? null : parts.join(' ');
  };
};

/** The unmodified status that each member reports, and whether it matches the majority. */
export const Statements = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const lang = useLang();
  const names = useMemberNames(cluster, 16);
  const why = useWhy(cluster);
  const { isPast } = useInstant(); // read times aren't stored
  const rows = cluster.members.toSorted((a, b) => rank(a) - rank(b) || compareNaturally(a.node, b.node));
  return (
    <section>
      <SectionHead title={t('consensus.says')} note={t('consensus.says-note', { time: clock(cluster.at) })} />
      <Table
        label={t('consensus.says')}
        columns={[
          'consensus.member',
          ['consensus.native-role', 'max-sm:hidden'],
          'ui.leader',
          ['ui.term', 'num'],
          ['ui.commit-index', 'num max-sm:hidden'],
          ...(isPast ? [] : ([['consensus.read', 'num max-sm:hidden']] as const)),
          ['consensus.verdict', 'pl-4'],
        ]}
        testId="statements"
      >
        {rows.map((member) => {
          const reason = why(member);
          return [
            <tr key={member.node} className={reason === null ? '' : 'has-why'} data-member={member.node}>
              <td>
                <Link href={nodeHref(member.node)} className="font-strong">
                  <ShortName kind="node" name={member.node} among={names} />{' '}
                </Link>
                {member.membership !== 'voter' && (
                  <span className="ml-2 tag">{t(`ui.membership.${member.membership}`)}</span>
                )}
              </td>
              <td className="font-mono text-12 max-sm:hidden">
                {member.nativeRole ?? (isRead(member) ? t(`ui.role.${member.role}`) : '?')}
              </td>
              <td>
                <Named member={member} names={names} />
              </td>
              <td className="num">{member.term?.text ?? (isNeutral(member) ? '–' : '?')}</td>
              <td className="num max-sm:hidden">{grouped(member.commitIndex)}</td>
              {!isPast && (
                <td className="num text-ink-3 max-sm:hidden">
                  {member.observedAt === null
                    ? '?'
                    : spanOrUnknown(
                        Math.max(0, Date.parse(cluster.at) - Date.parse(member.observedAt)),
                        lang,
                      )}
                </td>
              )}
              <td className="wrap pl-4">
                <Verdict member={member} />
              </td>
            </tr>,
            ...(reason === null
              ? []
              : [
                  <tr key={`${member.node} why`} className="why">
                    <td colSpan={isPast ? 6 : 7}>{reason}</td>
                  </tr>,
                ]),
          ];
        })}
      </Table>
    </section>
  );
};
