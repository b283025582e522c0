'use client';

import dynamic from 'next/dynamic';

import { SectionHead } from '#components/marks/section-head.tsx';
import { StateLanes } from '#components/charts/state-lanes.tsx';
import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { NodeSignals } from '#components/logs/node-signals.tsx';
import { Fact } from '#components/marks/fact.tsx';
import { EventList } from '#components/overview/event-list.tsx';
import { Glyph, STATE_INK } from '#components/marks/glyphs.tsx';
import { Flags, StateMark } from '#components/marks/state.tsx';
import { NodeCalls, NodeHost } from '#components/services/node-section.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { Link } from '#components/shell/link.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { NodeDto } from '#lib/status/schema.ts';
import { phiText } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { useNodeSentence } from './sentence.ts';

const Loading = () => <div className="skeleton h-56" />;
const PhiChart = dynamic(() => import('./phi-chart.tsx'), { ssr: false, loading: Loading });
const IntervalChart = dynamic(() => import('./interval-chart.tsx'), { ssr: false, loading: Loading });

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** An inferred verdict never shows 100% confidence. */
const MAX_CONFIDENCE = 0.99;
const MAX_MISSED = 30;

const Countdown = ({ node }: { node: NodeDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const { isPast } = useInstant();
  const { silentMs, timeToDownMs, downBy, downLimit } = node.suspicion;
  if (silentMs === null || timeToDownMs === null || node.flags.includes('withheld')) return null;
  const total = silentMs + timeToDownMs;
  const isSuspect = node.state === 'suspect';
  return (
    <div className="min-w-56 text-right" data-testid="countdown" data-by={downBy}>
      <p className={`text-40 font-head ${isSuspect ? 'text-suspect-ink' : ''}`}>
        {spanOrUnknown(timeToDownMs, lang)}
      </p>
      <div className="my-1 h-2 bg-hover" role="img" aria-label={t('ui.seconds-left')}>
        <div
          className={isSuspect ? 'h-2 bg-suspect' : 'h-2 bg-ok'}
          style={{ width: `${Math.min(100, (100 * silentMs) / Math.max(1, total))}%` }}
        />
      </div>
      <p className="note">{t('ui.seconds-left')}</p>
      {!isPast && <p className="note">{t(`ui.down-by.${downBy}`, { limit: downLimit, spanMs: total })}</p>}
    </div>
  );
};

const Facts = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-3 border-y border-line-2 py-2.5">
      <Fact label={t('ui.cluster')}>
        {node.clusters.map((cluster) => (
          <Link
            key={cluster.id}
            href={`/topology?cluster=${encodeURIComponent(cluster.id)}&node=${node.id}`}
            className="mr-2"
          >
            {cluster.id}
            <span className="text-ink-3">, {t(`ui.role.${cluster.role}`)}</span>
          </Link>
        ))}
      </Fact>
      <Fact label={t('ui.place')}>
        {[node.labels.zone, node.labels.host].filter(Boolean).join(', ') || '–'}
      </Fact>
      <Fact label={t('ui.state')}>
        <StateMark state={node.state} /> <span className="text-ink-3">{since(node.since)}</span>
        <Flags flags={node.flags} />
      </Fact>
      <Fact label={t('ui.certainty')}>
        {node.certainty.kind === 'certain'
          ? t('ui.certain')
          : t('ui.inferred', { share: Math.min(MAX_CONFIDENCE, node.certainty.confidence) })}
      </Fact>
      <Fact label={t('ui.process')}>
        {node.incarnation.startedAt === null
          ? t('ui.not-reported')
          : node.state === 'down'
            ? t('ui.last-started', { startedAt: node.incarnation.startedAt })
            : t('ui.started', {
                agoMs: now === 0 ? 0 : Math.max(0, now - Date.parse(node.incarnation.startedAt)),
              })}{' '}
        <span className="font-mono text-12 text-ink-3">{node.incarnation.id?.slice(0, 8)}</span>
      </Fact>
    </dl>
  );
};

const Numbers = ({ node }: { node: NodeDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const { detector, suspicion } = node;
  const rows = [
    [t('ui.detector'), suspicion.detector],
    [t('ui.heartbeats'), detector.samples.toLocaleString('en')],
    [t('ui.in-class'), detector.poolSamples.toLocaleString('en')],
    [t('ui.mean'), spanOrUnknown(detector.meanMs, lang)],
    [t('ui.deviation'), spanOrUnknown(detector.stdDevMs, lang)],
    [t('ui.silent'), spanOrUnknown(suspicion.silentMs, lang)],
  ];
  return (
    <table className="grid-table">
      <tbody>
        {rows.map(([label, value]) => (
          <tr key={label}>
            <th scope="row" className="border-line">
              {label}
            </th>
            <td className="num">{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
};

const Evidence = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { isPast } = useInstant();
  const { lastProbe, recent, suspicion, detector } = node;
  // A node that pushes its heartbeats has no round trips, and its missed heartbeats aren't recorded.
  const isPushed =
    recent.length > 0 && recent.every(({ rttMs }) => rttMs === null) && lastProbe?.error === null;
  const missed =
    isPushed && suspicion.silentMs !== null && detector.meanMs !== null && detector.meanMs > 0
      ? Math.min(MAX_MISSED, Math.floor(suspicion.silentMs / detector.meanMs))
      : 0;
  return (
    <div className="grid content-start gap-5">
      <section>
        <SectionHead title={t('ui.who-suspects')} />
        <table className="grid-table">
          <thead>
            <tr>
              <th scope="col">{t('ui.observer')}</th>
              <th scope="col" className="num">
                φ
              </th>
              <th scope="col" className="num">
                {t('ui.silent')}
              </th>
            </tr>
          </thead>
          <tbody>
            {node.observers.map((observer) => (
              <tr key={observer.monitor}>
                <td>{observer.monitor}</td>
                <td className="num">{phiText(observer.phi)}</td>
                <td className="num">{spanOrUnknown(observer.silentMs, lang)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {node.heardBy.length > 0 && (
        <section>
          <SectionHead title={t('ui.heard-by')} />
          <ul data-testid="heard-by">
            {node.heardBy.map((peer) => (
              <li
                key={`${peer.cluster} ${peer.node}`}
                className="flex min-h-7 items-center gap-2 border-b border-line"
              >
                <Glyph name={peer.up === true ? 'up' : peer.up === false ? 'down' : 'unknown'} />
                {peer.node}
                <span className="ml-auto text-ink-2">
                  {t(peer.up === true ? 'ui.heard' : peer.up === false ? 'ui.not-heard' : 'ui.not-asked')}
                  {peer.lastHeardMs !== null && ` ${spanOrUnknown(peer.lastHeardMs, lang)}`}
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {isPast && lastProbe === null && node.state !== 'unknown' && (
        <section>
          <SectionHead title={t('ui.last-probe')} />
          <p className="note">{t('ui.probe-unknown')}</p>
        </section>
      )}
      {lastProbe !== null && (
        <section>
          <SectionHead
            title={t(
              isPushed ? 'ui.last-heartbeat' : lastProbe.error === null ? 'ui.last-probe' : 'ui.last-error',
            )}
            note={clock(lastProbe.at)}
          />
          {isPushed ? null : lastProbe.error === null ? (
            <p className="text-ink-2">
              {lastProbe.outcome}, {spanOrUnknown(lastProbe.rttMs, lang)}
            </p>
          ) : (
            <pre className="well">{lastProbe.error}</pre>
          )}
        </section>
      )}
      <section className={isPast ? 'hidden' : ''}>
        <SectionHead title={t(isPushed ? 'ui.recent-heartbeats' : 'ui.recent-probes')} />
        <p className="flex flex-wrap gap-0.5">
          {recent.map((probe) => (
            <span key={probe.at} title={`${probe.outcome} ${spanOrUnknown(probe.rttMs, lang)}`}>
              <Glyph
                name={probe.outcome === 'ok' ? 'up' : probe.outcome === 'timeout' ? 'suspect' : 'down'}
                size={9}
              />
            </span>
          ))}
          {Array.from({ length: missed }, (_, i) => (
            <span key={i} title={t('ui.missed')}>
              <Glyph name="down" size={9} />
            </span>
          ))}
        </p>
      </section>
    </div>
  );
};

const Page = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  const sentence = useNodeSentence(node, node);
  const { isPast } = useInstant();
  return (
    <>
      <div className="mb-5 flex flex-wrap items-start gap-x-10 gap-y-3">
        <Lead glyph={node.state} headline={sentence} className="flex-1 basis-72">
          <p className="lede col-start-2 mt-1">
            {(node.failure === undefined || node.flags.includes('withheld')) && node.suspicion.explain.text}
            {node.suspicion.limitedBy !== null && node.state === 'suspect' && (
              <span className="tag ml-2" title={node.suspicion.limitedBy.text} data-testid="limited">
                {t('ui.limited')}
              </span>
            )}
          </p>
        </Lead>
        <Countdown node={node} />
      </div>
      <Facts node={node} />
      <div className="mt-4 grid gap-8 xl:grid-cols-[400px_minmax(0,1fr)]">
        <div className="order-2 grid content-start gap-5 xl:order-1">
          <Evidence node={node} />
          <NodeHost node={node.id} />
        </div>
        <div className="order-1 grid content-start gap-6 xl:order-2">
          <section>
            <SectionHead title={t('ui.phi-chart')} note={t('ui.last-5min')}>
              <span className="ml-auto">
                <EmbedButton panel="suspicion" node={node.id} />
              </span>
              <b className={`${node.state === 'up' ? '' : STATE_INK[node.state]}`}>
                {phiText(node.phi)}{' '}
                <span className="font-normal text-ink-3">/ {phiText(node.suspicion.downLimit)}</span>
              </b>
            </SectionHead>
            <PhiChart node={node} />
          </section>
          <NodeCalls node={node.id} />
          <NodeSignals node={node.id} spanMs={HOUR_MS} />
          {isPast ? (
            <p className="note">{t('ui.time.phi-only')}</p>
          ) : (
            <section className="grid gap-6 lg:grid-cols-[minmax(0,1fr)_220px]">
              <IntervalChart node={node} />
              <Numbers node={node} />
            </section>
          )}
          <section>
            <SectionHead title={t('ui.state')} note="24 h" />
            <StateLanes of={{ node: node.id }} spanMs={DAY_MS} />
          </section>
          <section>
            <SectionHead title={t('ui.history')} note={t('ui.newest-first')} />
            <EventList node={node.id} limit={12} />
          </section>
        </div>
      </div>
    </>
  );
};

/** One node: its state, the reasons, the time until the state changes, and the evidence. */
export const NodePage = ({ id }: { id: string }) => {
  const t = useTranslations();
  const row = useSnapshot().nodes.get(id);
  const { data: node, error } = useRead(address('/api/nodes/{node}', { node: id }), 1000, row);
  if (node !== undefined) return <Page node={node} />;
  if (error === undefined) return <Loading />;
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
