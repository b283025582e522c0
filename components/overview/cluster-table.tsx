import { useState } from 'react';

import { AlertCount } from '#components/alerts/marks.tsx';
import type { Log } from '#components/charts/use-event-log.ts';
import { IncidentLink } from '#components/incidents/news.tsx';
import { useIncidents } from '#components/incidents/use-incidents.ts';
import { Button } from '#components/marks/button.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { LeaderName } from '#components/marks/leader-name.tsx';
import { leaderWord, NoLeader } from '#components/marks/no-leader.tsx';
import { QuorumPips } from '#components/marks/pips.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { StatusCountList, StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { TermText } from '#components/marks/term.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { WritesWord } from '#components/marks/writes.tsx';
import { clusterHref, nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useSample } from '#components/shell/use-sample.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { SuspicionBar } from '#components/suspicion/gauges.tsx';
import { useTranslations, WithinCluster } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { hasNews, needsLook } from '#lib/status/summaries/clusters.ts';
import { openIncidentOf } from '#lib/status/summaries/incidents.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';

import { LevelHistory, useLevelLog } from './level-history.tsx';

/** Further healthy clusters are folded away, so that the topology and the timeline stay on the first screen. */
const SHOWN = 8;
/** Of those in trouble, the worst. The button says how many others are. */
const MAX_SHOWN = 50;

interface RowProps {
  readonly cluster: ClusterRowDto;
  readonly log: Log | undefined;
  /** Whether the headline is about this cluster. */
  readonly isFirst: boolean;
}

/** Beside its term and tenure. */
const LEADER_CHARS = 18;

const votersOf = ({ summary }: ClusterRowDto): string[] => summary.voters.map(({ node }) => node);

/** Beside the user's own clusters, those of the sample are marked. */
const System = ({ cluster: { id, system, writes } }: Pick<RowProps, 'cluster'>) => {
  const t = useTranslations();
  const { ids, isAlone } = useSample();
  return (
    <span className="text-12 text-ink-3">
      <span className="whitespace-nowrap">{system}</span>
      {writes !== null && (
        <>
          {' '}
          · <WritesWord writes={writes} />
        </>
      )}
      {!isAlone && ids.includes(id) && <span className="tag ml-2">{t('ui.sample.tag')}</span>}
    </span>
  );
};

const Leader = ({ cluster }: Pick<RowProps, 'cluster'>) => {
  const { since } = useTimes();
  const { leader } = cluster;
  if (leader?.state !== 'one' || leader.node === null) return <NoLeader leader={leader} />;
  return (
    <span className="flex flex-wrap items-center gap-x-1.5">
      <Glyph name="leader" />
      <Link href={nodeHref(leader.node)}>
        <LeaderName
          cluster={cluster.id}
          node={leader.node}
          peers={votersOf(cluster)}
          maxChars={LEADER_CHARS}
        />
      </Link>
      {leader.term !== null && (
        <span className="text-12 text-ink-3">
          <TermText term={leader.term} />
        </span>
      )}
      {leader.since !== null && (
        <span className="ml-auto pr-3 text-12 text-ink-2 max-xl:hidden">{since(leader.since)}</span>
      )}
    </span>
  );
};

/** The φ of the member that is closest to being marked down, while it is suspect. */
const Suspicion = ({
  cluster: {
    summary: { mostSuspect, nodes },
  },
}: {
  cluster: ClusterRowDto;
}) => {
  const node = useSnapshot().nodes.get(mostSuspect?.node ?? '');
  if (node === undefined || nodes.suspect === 0 || nodes.down > 0) return null;
  return (
    <span className="float-right ml-4 flex items-center gap-2">
      <Name kind="node" id={node.id} />
      <SuspicionBar suspicion={suspicionOf(node)} />
    </span>
  );
};

/** Why a cluster isn't healthy, unless the headline says it. */
const Why = ({ cluster: { id, verdict } }: Pick<RowProps, 'cluster'>) => {
  const incident = openIncidentOf(useIncidents(), id);
  const { title, cause, subjects } = verdict.summary;
  return (
    <>
      <Sentences texts={cause.length === 0 ? [title] : cause.slice(0, 1)} subjects={subjects} />{' '}
      {incident !== undefined && <IncidentLink id={incident.id} />}
    </>
  );
};

const Row = ({ cluster, log, isFirst, hasConsensus }: RowProps & { hasConsensus: boolean }) => {
  const t = useTranslations();
  const { summary, quorum } = cluster;
  const isSaid = isFirst && summary.nodes.suspect === 0;
  const hasWhy = hasNews(cluster) && !isSaid;
  const firing = (['critical', 'warning'] as const).filter((word) => summary.firing[word] > 0);
  return (
    <>
      <tr className={hasWhy ? 'has-why' : ''} data-cluster={cluster.id}>
        <td>
          <StatusMark status={cluster.status} />
        </td>
        <td className="wrap py-1">
          <Link href={clusterHref(cluster.id)} className="mr-1 font-head">
            <Name kind="cluster" id={cluster.id} />
          </Link>{' '}
          <System cluster={cluster} />
        </td>
        {hasConsensus && (
          <>
            <td>
              {quorum !== null && (
                <span className="flex flex-wrap items-center gap-x-3 whitespace-normal">
                  <span className="min-w-6 whitespace-nowrap">
                    <Tolerance quorum={quorum} testId={`margin-${cluster.id}`} />
                  </span>
                  <QuorumPips voters={summary.voters} quorum={quorum} />
                </span>
              )}
            </td>
            <td data-testid={`leader-${cluster.id}`}>
              <Leader cluster={cluster} />
            </td>
          </>
        )}
        <td>
          <span className="flex flex-wrap gap-x-3">
            <StatusCountList counts={summary.statuses} />
          </span>
        </td>
        <td data-testid={`firing-${cluster.id}`}>
          {firing.length > 0 && (
            <Link
              href={`/alerts?q=${encodeURIComponent(`cluster="${cluster.id}"`)}`}
              className="flex flex-wrap gap-x-3"
            >
              <span className="sr-only">
                {t('alerts.firing')}, {cluster.title ?? cluster.name}:
              </span>
              {firing.map((word) => (
                <AlertCount key={word} word={word} count={summary.firing[word]} />
              ))}
            </Link>
          )}
        </td>
        <td className="max-xl:hidden">
          <LevelHistory log={log} cluster={cluster.id} width={108} />
        </td>
      </tr>
      {hasWhy && (
        <tr className="why">
          <td colSpan={hasConsensus ? 6 : 4}>
            <Suspicion cluster={cluster} />
            {!isFirst && <Why cluster={cluster} />}
          </td>
          {/* A span over the hidden column would keep it, and halve the room for names. */}
          <td aria-hidden="true" className="max-xl:hidden" />
        </tr>
      )}
    </>
  );
};

/** A cluster on phones: two lines with the reason in between. The whole row links to the cluster's page. */
const Phone = ({ cluster, log, isFirst }: RowProps) => {
  const t = useTranslations();
  const { leader, quorum, summary } = cluster;
  return (
    <li className="relative grid grid-cols-[96px_minmax(0,1fr)_auto] items-center gap-x-2 gap-y-1 border-t border-line py-2.5">
      <StatusMark status={cluster.status} />
      <span>
        <Link href={clusterHref(cluster.id)} className="font-head after:absolute after:inset-0">
          <Name kind="cluster" id={cluster.id} />
        </Link>{' '}
        <System cluster={cluster} />
      </span>
      <LevelHistory log={log} cluster={cluster.id} width={72} />
      {hasNews(cluster) && !isFirst && (
        <span className="col-span-3 text-12 text-ink-2">
          <Why cluster={cluster} />
        </span>
      )}
      {(quorum !== null || leader !== null) && (
        <>
          <span className="text-12 text-ink-2">
            {quorum !== null && <Tolerance quorum={quorum} isSentence hasUnit={false} />}
          </span>
          <span className="text-12 text-ink-2">
            {leader === null ? (
              t('ui.none-needed')
            ) : leader.state === 'one' && leader.node !== null ? (
              <>
                <Glyph name="leader" />{' '}
                <LeaderName
                  cluster={cluster.id}
                  node={leader.node}
                  peers={votersOf(cluster)}
                  maxChars={LEADER_CHARS}
                />
              </>
            ) : (
              <>
                <Glyph name="claim" /> {t(leaderWord(leader))}
              </>
            )}
          </span>
          {quorum === null ? <span /> : <QuorumPips voters={summary.voters} quorum={quorum} />}
        </>
      )}
    </li>
  );
};

const CONSENSUS_COLUMNS = [
  ['ui.survives', 'w-[176px] xl:w-[204px]'],
  ['ui.leader', 'w-[196px] xl:w-[268px]'],
] as const;

/** One row per cluster, worst first. If none has a quorum or a leader, the names get the room of those columns. */
export const ClusterTable = ({
  clusters,
  inHeadline,
}: {
  clusters: readonly ClusterRowDto[];
  inHeadline: ClusterRowDto | undefined;
}) => {
  const t = useTranslations();
  const [isWhole, setWhole] = useState(false);
  const hasConsensus = clusters.some(({ quorum, leader }) => quorum !== null || leader !== null);
  const shown = isWhole
    ? clusters
    : clusters.filter((cluster, i) => i < SHOWN || needsLook(cluster)).slice(0, MAX_SHOWN);
  const log = useLevelLog(shown);
  const rows = shown.map((cluster) => ({ cluster, log, isFirst: cluster === inHeadline }));
  const count = clusters.length - shown.length;
  const affected = clusters.filter(needsLook).length - shown.filter(needsLook).length;
  return (
    <div className="mb-5">
      <div className="max-lg:hidden">
        <Table
          columns={[
            ['ui.state', 'w-[108px]'],
            'ui.cluster',
            ...(hasConsensus ? CONSENSUS_COLUMNS : []),
            ['ui.nodes', 'w-[112px]'],
            ['alerts.firing', 'w-[88px]'],
            ['ui.history', 'w-[108px] max-xl:hidden'],
          ]}
          className="table-fixed"
        >
          {rows.map((row) => (
            <WithinCluster key={row.cluster.id} id={row.cluster.id} members={votersOf(row.cluster)}>
              <Row {...row} hasConsensus={hasConsensus} />
            </WithinCluster>
          ))}
        </Table>
      </div>
      <ul className="lg:hidden">
        {rows.map((row) => (
          <WithinCluster key={row.cluster.id} id={row.cluster.id} members={votersOf(row.cluster)}>
            <Phone {...row} />
          </WithinCluster>
        ))}
      </ul>
      {count > 0 && (
        <Button className="ghost" onClick={() => setWhole(true)}>
          {affected > 0 ? t('grid.more', { count, affected }) : t('ui.more-healthy', { count })}
        </Button>
      )}
    </div>
  );
};
