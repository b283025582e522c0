import { Glyph } from '#components/marks/glyphs.tsx';
import { NoLeader } from '#components/marks/no-leader.tsx';
import { QuorumPips } from '#components/marks/pips.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { PhiSpark } from '#components/marks/spark.tsx';
import { TermText } from '#components/marks/term.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { isCheck } from '#lib/status/summaries/clusters.ts';
import { phiText } from '#lib/view/format/number.ts';
import { sinceSpan } from '#lib/view/format/time.ts';

import { pastOf, topologyPage } from './addresses.ts';
import { PanelFrame, usePanelNow, useSaid, Value, Values } from './frame.tsx';

const SUSPECT_FROM = 3;

const NAME_CHARACTERS = 20;

const MemberName = ({ cluster, node }: { cluster: ClusterRowDto; node: string }) => {
  const names = useShortNames(
    [node, ...cluster.summary.voters.map((voter) => voter.node)],
    NAME_CHARACTERS,
    'node',
  );
  return (
    <b>
      <ShortName kind="node" name={node} among={names} />
    </b>
  );
};

/** How many more failures the cluster tolerates, and its voters. */
const Margin = ({ cluster }: { cluster: ClusterRowDto }) => {
  const { quorum, summary } = cluster;
  if (quorum === null) return <span className="text-ink-3">–</span>;
  return (
    <>
      <Tolerance quorum={quorum} />
      <span className="panel-minor contents">
        <QuorumPips voters={summary.voters} quorum={quorum} />
      </span>
    </>
  );
};

export const Leader = ({ cluster }: { cluster: ClusterRowDto }) => {
  const lang = useLang();
  const now = usePanelNow();
  const { leader } = cluster;
  if (leader?.state !== 'one' || leader.node === null) return <NoLeader leader={leader} />;
  return (
    <>
      <Glyph name="leader" />
      <MemberName cluster={cluster} node={leader.node} />
      {leader.term !== null && (
        <span className="panel-minor text-ink-3">
          {' '}
          <TermText term={leader.term} />
          {leader.since !== null && now !== 0 && `, ${sinceSpan(leader.since, lang, now)}`}
        </span>
      )}
    </>
  );
};

export const MostSuspect = ({ cluster }: { cluster: ClusterRowDto }) => {
  const t = useTranslations();
  const { mostSuspect } = cluster.summary;
  if (mostSuspect === null) return <span className="text-ink-3">?</span>;
  return (
    <>
      <MemberName cluster={cluster} node={mostSuspect.node} />
      <PhiSpark values={mostSuspect.spark} downLimit={mostSuspect.downLimit} label={t('ui.most-suspect')} />
      <b className={mostSuspect.phi >= SUSPECT_FROM ? 'text-suspect-ink' : ''}>
        φ {phiText(mostSuspect.phi)}
      </b>
    </>
  );
};

/** A panel about one cluster: what broke, or else its status and why it isn't healthy, then its key values. */
export const ClusterFrame = ({
  data,
  values,
  children,
}: {
  data: EmbedOf<'cluster' | 'topology'>;
  /** More values, after the margin and the leader. */
  values: React.ReactNode;
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const { cluster } = data;
  const { summary } = cluster.verdict;
  const said = useSaid(
    data.headline ?? {
      mark: cluster.status,
      title: summary.title,
      cause: summary.cause,
      names: summary.subjects.map(({ name }) => name),
    },
    [cluster.name, ...cluster.summary.voters.map(({ node }) => node)],
  );
  return (
    <PanelFrame
      title={cluster.title ?? cluster.name}
      note={isCheck(cluster) ? t('ui.check') : cluster.system}
      href={topologyPage(cluster.id, pastOf(data))}
      {...said}
    >
      <Values>
        {cluster.quorum !== null && (
          <Value label={t('ui.survives')}>
            <Margin cluster={cluster} />
          </Value>
        )}
        {!isCheck(cluster) && (
          <Value label={t('ui.leader')}>
            <Leader cluster={cluster} />
          </Value>
        )}
        {values}
      </Values>
      {children}
    </PanelFrame>
  );
};
