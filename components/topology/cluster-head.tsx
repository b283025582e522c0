import { Glyph } from '#components/marks/glyphs.tsx';
import { QuorumPips } from '#components/marks/pips.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { TermText } from '#components/marks/term.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { clusterHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { SummaryLead } from '#components/summary/summary.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { grouped } from '#lib/view/format/number.ts';

/** A cluster's verdict, with its quorum, its leader and its commit index. */
export const ClusterHead = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const { commit, leader, quorum, summary, verdict } = cluster;
  return (
    <SummaryLead
      mark={verdict.level}
      about={{ cluster: cluster.id }}
      summary={
        verdict.level === 'healthy' && verdict.detail === null
          ? { ...verdict.summary, impact: [] }
          : verdict.summary
      }
    >
      <div className="mt-1 flex flex-wrap items-center gap-x-4">
        {quorum !== null && <QuorumPips voters={summary.voters} quorum={quorum} />}
        {quorum !== null && verdict.level !== 'unknown' && (
          <span>
            <Tolerance quorum={quorum} isSentence />
          </span>
        )}
        {leader !== null && (
          <Link
            href={clusterHref(cluster.id)}
            className="inline-flex items-center gap-1.5"
            data-testid="leader"
          >
            <Glyph name={leader.state === 'one' ? 'leader' : 'claim'} />
            {leader.node === null ? (
              t(leader.state === 'contested' ? 'ui.contested' : 'ui.no-leader')
            ) : (
              <Name kind="node" id={leader.node} />
            )}
            {leader.term !== null && (
              <span className="text-ink-3">
                <TermText term={leader.term} />
              </span>
            )}
          </Link>
        )}
        {commit !== null && (
          <span className="text-ink-3">
            {t('ui.commit-index')} {grouped(commit.index)},{' '}
            {t(commit.advancing === null ? 'ui.still' : commit.advancing ? 'ui.advancing' : 'ui.stalled')}
          </span>
        )}
      </div>
    </SummaryLead>
  );
};
