import { AlertCount } from '#components/alerts/marks.tsx';
import { IncidentLink } from '#components/incidents/news.tsx';
import { openIncidentOf, useIncidents } from '#components/incidents/use-incidents.ts';
import { Glyph } from '#components/marks/glyphs.tsx';
import { NoLeader } from '#components/marks/no-leader.tsx';
import { QuorumPips } from '#components/marks/pips.tsx';
import { PhiSpark } from '#components/marks/spark.tsx';
import { Table } from '#components/marks/table.tsx';
import { TermText } from '#components/marks/term.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { LevelMark, StateCount } from '#components/marks/state.tsx';
import { LevelStrip } from '#components/marks/strip.tsx';
import { clusterHref, nodeHref, topologyHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useText, useTranslations } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { phiText } from '#lib/view/format/number.ts';

/** The page with the cluster's leader, or with its nodes if it needs no leader. */
const pageOf = ({ id, leader }: ClusterRowDto): string =>
  leader === null ? topologyHref(id) : clusterHref(id);

const Leader = ({ cluster }: { cluster: ClusterRowDto }) => {
  const { since } = useTimes();
  const { leader } = cluster;
  if (leader?.state !== 'one' || leader.node === null) return <NoLeader leader={leader} />;
  return (
    <span className="flex items-center gap-1.5">
      <Glyph name="leader" />
      <Link href={nodeHref(leader.node)}>{leader.node}</Link>
      {leader.term !== null && (
        <span className="text-12 text-ink-3">
          <TermText term={leader.term} />
        </span>
      )}
      {leader.since !== null && (
        <span className="ml-auto pl-2 text-12 text-ink-2 max-xl:hidden">{since(leader.since)}</span>
      )}
    </span>
  );
};

/** The member closest to its down limit, with its φ. For one that is down, how long it has been silent says more. */
const Suspicion = ({ cluster, isWide }: { cluster: ClusterRowDto; isWide: boolean }) => {
  const t = useTranslations();
  const now = useNow();
  const { nodes } = useSnapshot();
  const { mostSuspect } = cluster.summary;
  if (mostSuspect === null) return <span className="text-ink-3">?</span>;
  const node = nodes.get(mostSuspect.node);
  const name = <span className={`truncate ${isWide ? 'w-48' : 'w-16'}`}>{mostSuspect.node}</span>;
  if (node?.state === 'down' && node.silentSince !== null && now !== 0)
    return (
      <span className="flex items-center gap-2.5">
        {name}
        <span className="text-12 text-down-ink">
          {t(node.failure === undefined ? 'ui.silent-for' : 'ui.failing-for', {
            silentMs: Math.max(0, now - Date.parse(node.silentSince)),
          })}
        </span>
      </span>
    );
  return (
    <span className="flex items-center gap-2.5">
      {name}
      <PhiSpark values={mostSuspect.spark} downLimit={mostSuspect.downLimit} label={t('ui.most-suspect')} />
      <span>
        <b className={mostSuspect.phi >= 3 ? 'text-suspect-ink' : ''}>{phiText(mostSuspect.phi)}</b>{' '}
        <span className="text-ink-3">/ {phiText(mostSuspect.downLimit)}</span>
      </span>
    </span>
  );
};

/** Why the cluster isn't healthy. `why` doesn't cover a silent failure domain, which the sentence already names. */
const Why = ({ cluster }: { cluster: ClusterRowDto }) => {
  const text = useText();
  const incident = openIncidentOf(useIncidents(), cluster.id);
  const { why, sentence, diagnosis } = cluster.verdict;
  return (
    <>
      {diagnosis === null
        ? text('place' in sentence.params ? sentence : (why ?? sentence))
        : diagnosis.news.map(text).join(' ')}{' '}
      {incident !== undefined && <IncidentLink id={incident.id} />}
    </>
  );
};

const Row = ({ cluster, hasConsensus }: { cluster: ClusterRowDto; hasConsensus: boolean }) => {
  const t = useTranslations();
  const { summary, quorum, verdict } = cluster;
  const hasWhy = verdict.level !== 'healthy';
  return (
    <>
      <tr className={hasWhy ? 'has-why' : ''} data-cluster={cluster.id}>
        <td>
          <LevelMark level={verdict.level} />
        </td>
        <td>
          <Link href={pageOf(cluster)} className="font-head">
            {cluster.name}
          </Link>
          <span className="ml-2 text-12 text-ink-3">{cluster.system}</span>
        </td>
        {hasConsensus && (
          <>
            <td>
              {quorum !== null && (
                <span className="flex items-center gap-3">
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
          <Suspicion cluster={cluster} isWide={!hasConsensus} />
        </td>
        <td>
          <span className="inline-grid grid-cols-[34px_34px_44px]">
            <StateCount state="down" count={summary.nodes.down} />
            <StateCount state="suspect" count={summary.nodes.suspect} />
            <StateCount state="up" count={summary.nodes.up} />
          </span>
        </td>
        <td data-testid={`firing-${cluster.id}`}>
          <Link
            href={`/alerts?q=${encodeURIComponent(`cluster="${cluster.id}"`)}`}
            className="inline-grid grid-cols-[34px_34px]"
          >
            <span className="sr-only">
              {t('alerts.firing')}, {cluster.name}:
            </span>
            <AlertCount word="critical" count={summary.firing.critical} />
            <AlertCount word="warning" count={summary.firing.warning} />
          </Link>
        </td>
        <td className="max-[1400px]:hidden">
          <LevelStrip segments={summary.strip} until={cluster.at} label={t('ui.last-6h')} />
        </td>
      </tr>
      {hasWhy && (
        <tr className="why">
          <td colSpan={hasConsensus ? 7 : 5}>
            <Why cluster={cluster} />
          </td>
          {/* A span over the hidden column would keep it, and halve the room for names. */}
          <td aria-hidden="true" className="max-[1400px]:hidden" />
        </tr>
      )}
    </>
  );
};

/** A cluster on phones: two lines with the reason in between. The whole row links to the cluster's page. */
const Phone = ({ cluster }: { cluster: ClusterRowDto }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  const { leader, quorum, summary, verdict } = cluster;
  return (
    <li className="relative grid grid-cols-[96px_minmax(0,1fr)_auto] items-center gap-x-2 gap-y-1 border-t border-line py-2.5">
      <LevelMark level={verdict.level} />
      <span className="truncate">
        <Link href={pageOf(cluster)} className="font-head after:absolute after:inset-0">
          {cluster.name}
        </Link>
        <span className="ml-2 text-12 text-ink-3">{cluster.system}</span>
      </span>
      <LevelStrip segments={summary.strip} until={cluster.at} label={t('ui.last-6h')} width={72} />
      {verdict.level !== 'healthy' && (
        <span className="col-span-3 text-12 text-ink-2">
          <Why cluster={cluster} />
        </span>
      )}
      {(quorum !== null || leader !== null) && (
        <>
          <span className="text-12 text-ink-2">
            {quorum !== null && <Tolerance quorum={quorum} isSentence />}
          </span>
          <span className="truncate text-12 text-ink-2">
            {leader === null ? (
              t('ui.none-needed')
            ) : leader.state === 'one' && leader.node !== null ? (
              <>
                <Glyph name="leader" /> {leader.node}
                {leader.since !== null && now !== 0 && ` · ${since(leader.since)}`}
              </>
            ) : (
              <>
                <Glyph name="claim" /> {t(leader.state === 'contested' ? 'ui.contested' : 'ui.no-leader')}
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
  ['ui.survives', 'w-[176px] xl:w-[200px]'],
  ['ui.leader', 'w-[168px] xl:w-[216px]'],
] as const;

/** One row per cluster, worst first. If none has a quorum or a leader, the names get the room of those columns. */
export const ClusterTable = ({ clusters }: { clusters: readonly ClusterRowDto[] }) => {
  const hasConsensus = clusters.some(({ quorum, leader }) => quorum !== null || leader !== null);
  return (
    <>
      <div className="wide mb-6">
        <Table
          columns={[
            ['ui.state', 'w-[108px]'],
            'ui.cluster',
            ...(hasConsensus ? CONSENSUS_COLUMNS : []),
            ['ui.most-suspect', hasConsensus ? 'w-[236px]' : 'w-[380px]'],
            ['ui.nodes', 'w-[136px]'],
            ['alerts.firing', 'w-[92px]'],
            ['ui.last-6h', 'w-[166px] max-[1400px]:hidden'],
          ]}
          className="steady"
        >
          {clusters.map((cluster) => (
            <Row key={cluster.id} cluster={cluster} hasConsensus={hasConsensus} />
          ))}
        </Table>
      </div>
      <ul className="phone mb-4">
        {clusters.map((cluster) => (
          <Phone key={cluster.id} cluster={cluster} />
        ))}
      </ul>
    </>
  );
};
