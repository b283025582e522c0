import { CheckFacts } from '#components/checks/check-facts.tsx';
import { Fact } from '#components/marks/fact.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { Flags, StatusMark } from '#components/marks/state.tsx';
import { Limits } from '#components/risks/limits.tsx';
import { clusterHref, hostHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { SuspicionExplanation } from '#components/suspicion/explanation.tsx';
import { SuspicionScale } from '#components/suspicion/gauges.tsx';
import { PhiChart } from '#components/suspicion/phi-chart.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isMaintained } from '#lib/model/clusters/node.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { NodeDto } from '#lib/status/schema.ts';
import { isDated } from '#lib/status/summaries/node.ts';

import { Availability } from '#components/profile/availability.tsx';
import { HeardBy } from './heard-by.tsx';
import { HeldRequests } from './held-requests.tsx';

/** An inferred verdict never shows 100% confidence. */
const MAX_CONFIDENCE = 0.99;

const Facts = ({ node, check }: { node: NodeDto; check: string | undefined }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  const { zone, host } = placeOf(node);
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-3 border-t border-line-2 py-2.5">
      {check !== undefined ? (
        <CheckFacts id={check} address={node.name} />
      ) : (
        <Fact label={t('ui.cluster')}>
          {node.clusters.map((cluster) => (
            <Link key={cluster.id} href={clusterHref(cluster.id)} className="quiet mr-2">
              <Name kind="cluster" id={cluster.id} />
              {cluster.role !== 'unknown' && cluster.role !== 'peer' && (
                <span className="text-ink-3">, {t(`ui.role.${cluster.role}`)}</span>
              )}
            </Link>
          ))}
        </Fact>
      )}
      {zone !== undefined && <Fact label={t('ui.zone')}>{zone}</Fact>}
      {host !== undefined && (
        <Fact label={t('ui.host')}>
          <Link href={hostHref(host)} className="quiet">
            <Name kind="host" id={host} />
          </Link>
        </Fact>
      )}
      <Fact label={t('ui.state')}>
        <StatusMark status={node.status} />{' '}
        <span className="text-ink-3">
          {isMaintained(node) && `${t(`ui.state.${node.state}`)}, `}
          {isDated(node) && since(node.since)}
        </span>
        <Flags flags={node.flags} />
      </Fact>
      {node.state !== 'up' && (
        <Fact label={t('ui.certainty')}>
          {node.certainty.kind === 'certain'
            ? t('ui.certain')
            : t('ui.inferred', { share: Math.min(MAX_CONFIDENCE, node.certainty.confidence) })}
        </Fact>
      )}
      {(node.incarnation.startedAt ?? node.incarnation.id) !== null && (
        <Fact label={t('ui.process')}>
          {node.incarnation.startedAt === null
            ? t('ui.not-reported')
            : node.state === 'down'
              ? t('ui.last-started', { startedAt: node.incarnation.startedAt })
              : t('ui.started', {
                  agoMs: now === 0 ? 0 : Math.max(0, now - Date.parse(node.incarnation.startedAt)),
                })}{' '}
          {/* Without an id of its own, a process is known by its start. */}
          {node.incarnation.id?.startsWith('began ') === false && (
            <span className="font-mono text-12 text-ink-3">{node.incarnation.id.slice(0, 8)}</span>
          )}
        </Fact>
      )}
    </dl>
  );
};

/** Beyond this, the detector's estimate is no longer worth a number. */
const MAX_TOLD_PHI = 9;

/** What the scale means for this node, in one sentence. */
const useMeaning = ({
  state,
  flags,
  failure,
  certainty,
  suspicion: { phi, limits, limitedBy },
}: NodeDto): string => {
  const t = useTranslations();
  const { isPast } = useInstant();
  if (state === 'unknown') return '';
  if (flags.includes('withheld')) return t('suspicion.meaning.withheld');
  if (state === 'down' && (certainty.kind === 'certain' || failure !== undefined))
    return t('suspicion.meaning.proven');
  if (limits === undefined) return t(isPast ? 'suspicion.meaning.past' : 'suspicion.meaning.observer');
  if (state === 'up' || state === 'recovering' || phi === null || phi > MAX_TOLD_PHI)
    return t('suspicion.meaning.calm');
  return t(limitedBy === null ? 'suspicion.meaning.odds' : 'suspicion.meaning.early-odds', {
    count: Number((10 ** phi).toPrecision(1)),
  });
};

/** The first screen of a node: its suspicion, who hears it, and where it runs. */
export const StatusTab = ({ node, check }: { node: NodeDto; check: string | undefined }) => {
  const t = useTranslations();
  return (
    <>
      <SectionHead title={t('ui.suspicion')} className="mb-0" />
      <SuspicionScale node={node} detail={node.suspicion} />
      <p className="mt-3 text-ink-2">
        {useMeaning(node)} <SuspicionExplanation className="text-13" />
      </p>
      <div className="my-6 grid grid-cols-1 gap-x-10 gap-y-5 lg:grid-cols-[minmax(0,1fr)_340px]">
        <section>
          <SectionHead title={t('ui.phi-chart')} note={useRange().text} className="mb-0" />
          <PhiChart node={node} />
        </section>
        <HeardBy node={node} />
      </div>
      <HeldRequests node={node} />
      <Facts node={node} check={check} />
      {/* The facts of a check have its certificate. */}
      {check === undefined && <Limits nodes={[node]} className="border-t border-line-2 py-2.5" />}
      <Availability
        of={check === undefined ? { node: node.id } : { cluster: check }}
        state={shownState(node)}
      />
    </>
  );
};
