'use client';

import { SubjectLead } from '#components/alerts/subject-lead.tsx';
import { CursorProvider } from '#components/charts/cursor.tsx';
import { StateLanes } from '#components/charts/lanes/state-lanes.tsx';
import { NodeActions } from '#components/maintenance/actions.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { CheckFacts } from '#components/checks/check-facts.tsx';
import { useChecksByNode } from '#components/checks/use-checks.ts';
import { NodeSignals } from '#components/logs/node-signals.tsx';
import { Fact } from '#components/marks/fact.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { EventList } from '#components/overview/event-list.tsx';
import { Flags, StateMark } from '#components/marks/state.tsx';
import { ClusterSensitivity } from '#components/sensitivity/cluster-sensitivity.tsx';
import { NodeCalls, NodeHost } from '#components/services/node-section.tsx';
import { hostHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslate, useTranslations } from '#components/translations.tsx';
import { isMaintained } from '#lib/model/clusters/node.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import { address } from '#lib/view/api.ts';
import type { NodeDto } from '#lib/status/schema.ts';
import { nodeHeadline } from '#lib/status/summaries/node.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { Availability } from './availability.tsx';
import { Conditions } from './conditions.tsx';
import { Detection } from './detection.tsx';
import { HeldRequests } from './held-requests.tsx';
import { KeyCharts } from './key-charts.tsx';
import { OwnAlerts } from './own-alerts.tsx';

/** An inferred verdict never shows 100% confidence. */
const MAX_CONFIDENCE = 0.99;

const Countdown = ({ node }: { node: NodeDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const { isPast } = useInstant();
  const { silentMs, timeToDownMs, downBy, downLimit } = node.suspicion;
  if (silentMs === null || timeToDownMs === null || node.flags.includes('withheld')) return null;
  const total = silentMs + timeToDownMs;
  return (
    <div className="min-w-56 text-right" data-testid="countdown" data-by={downBy}>
      <p className="text-40 font-head text-suspect-ink">{spanOrUnknown(timeToDownMs, lang)}</p>
      <div className="my-1 h-2 bg-hover" role="img" aria-label={t('ui.seconds-left')}>
        <div
          className="h-2 bg-suspect"
          style={{ width: `${Math.min(100, (100 * silentMs) / Math.max(1, total))}%` }}
        />
      </div>
      <p className="note">{t('ui.seconds-left')}</p>
      {!isPast && <p className="note">{t(`ui.down-by.${downBy}`, { limit: downLimit, spanMs: total })}</p>}
    </div>
  );
};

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
            <Link
              key={cluster.id}
              href={`/topology?cluster=${encodeURIComponent(cluster.id)}&node=${node.id}`}
              className="mr-2"
            >
              <Name kind="cluster" id={cluster.id} />
              <span className="text-ink-3">, {t(`ui.role.${cluster.role}`)}</span>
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
        <StateMark state={shownState(node)} />{' '}
        <span className="text-ink-3">
          {isMaintained(node) && `${t(`ui.state.${node.state}`)}, `}
          {shownState(node) !== 'degraded' && since(node.since)}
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

const Page = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  const check = useChecksByNode().get(node.id)?.id;
  const { mark, title } = nodeHeadline(node, useSnapshot().clusters);
  const sentence = useTranslate()(title);
  const range = useRange();
  const of = { node: node.id };
  // The history of a check outlasts a change of its address.
  const whole = check === undefined ? of : { cluster: check };
  // The error of a check can be of any length.
  const isLong =
    !isMaintained(node) &&
    node.failure !== undefined &&
    !['delayed', 'paused'].includes(node.failure.kind) &&
    !node.flags.includes('withheld') &&
    sentence.length > 80;
  const isWell = isMaintained(node) || (shownState(node) === 'up' && !node.flags.includes('withheld'));
  return (
    <CursorProvider>
      <div className="mb-5 flex flex-wrap items-start gap-x-10 gap-y-3">
        <SubjectLead
          about={whole}
          mark={mark}
          headline={
            isLong && mark !== 'cut-off'
              ? t('headline.failing', { name: check ?? node.title ?? node.name, state: node.state })
              : sentence
          }
          className="flex-1 basis-72"
          lede={
            <p className="lede col-start-2 mt-1">
              <Conditions node={node} />
              {isLong && node.failure !== undefined && t('check.reason', { ...node.failure })}
              {shownState(node) !== 'degraded' &&
                (node.failure === undefined ||
                  node.failure.kind === 'paused' ||
                  node.flags.includes('withheld')) &&
                node.suspicion.explain.text}
              {node.suspicion.limitedBy !== null && node.state === 'suspect' && (
                <span className="tag ml-2" title={node.suspicion.limitedBy.text} data-testid="limited">
                  {t('ui.limited')}
                </span>
              )}
            </p>
          }
        >
          <NodeActions node={node} check={check} />
        </SubjectLead>
        {shownState(node) === 'suspect' && <Countdown node={node} />}
      </div>
      <Facts node={node} check={check} />
      <HeldRequests node={node} />
      <Availability of={whole} state={shownState(node)} />
      <OwnAlerts of={whole} />
      {!isWell && <Detection node={node} startsOpen />}
      <KeyCharts of={of} />
      <div className="flex gap-8 border-t border-line-2 py-3 max-xl:flex-col">
        <div className="grid min-w-0 flex-1 grid-cols-1 content-start gap-6">
          <section>
            <SectionHead title={t('ui.state')} note={range.text} />
            <StateLanes of={of} spanMs={range.spanMs} />
          </section>
          <NodeCalls node={node.id} />
          <NodeSignals node={node.id} spanMs={range.spanMs} />
          <section>
            <SectionHead title={t('ui.history')} note={t('ui.newest-first')} />
            <EventList {...whole} limit={12} />
          </section>
        </div>
        <div className="grid content-start gap-5 empty:hidden xl:w-[400px]">
          <NodeHost node={node.id} />
        </div>
      </div>
      {isWell && <Detection node={node} />}
      {check !== undefined && <ClusterSensitivity cluster={check} />}
    </CursorProvider>
  );
};

/** One node: its state, uptime, alerts and charts. The evidence comes first while it isn't well. */
export const NodePage = ({ id }: { id: string }) => {
  const t = useTranslations();
  const state = useSnapshot().nodes.get(id)?.state;
  const { data: node, error } = useRead(address('/api/nodes/{node}', { node: id }), 1000, state);
  if (node !== undefined) return <Page key={node.id} node={node} />;
  if (error === undefined) return <div className="skeleton h-56" />;
  return (
    <div role="alert">
      <h1 className="verdict">{t('ui.failed')}</h1>
      <pre className="well my-3">{error.message}</pre>
      <Link href="/" className="btn">
        {t('ui.to-overview')}
      </Link>
    </div>
  );
};
