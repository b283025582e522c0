import dynamic from 'next/dynamic';
import { useState } from 'react';

import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { Glyph, STATE_INK } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations, WithinCluster } from '#components/translations.tsx';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { NodeDto } from '#lib/status/schema.ts';
import { phiText } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';
import { naturally } from '#lib/model/strings/natural.ts';

import { PhiChart } from './phi-chart.tsx';

import { Hears } from './hears.tsx';

const IntervalChart = dynamic(() => import('./interval-chart.tsx'), {
  ssr: false,
  loading: () => <div className="skeleton h-56" />,
});

const MAX_MISSED = 30;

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
                <td>
                  {observer.monitor}
                  {observer.hears !== undefined && (
                    <span className="ml-2">
                      <Hears hears={observer.hears} />
                    </span>
                  )}
                </td>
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
            {naturally(node.heardBy, (peer) => peer.node).map((peer) => (
              <li
                key={`${peer.cluster} ${peer.node}`}
                className="flex min-h-7 items-center gap-2 border-b border-line"
              >
                <Glyph name={peer.up === true ? 'up' : peer.up === false ? 'down' : 'unknown'} />
                <span className="min-w-0 [overflow-wrap:anywhere]">
                  <WithinCluster id={peer.cluster} members={node.heardBy.map((each) => each.node)}>
                    <Name kind="node" id={peer.node} />
                  </WithinCluster>
                </span>
                <span className="ml-auto whitespace-nowrap text-ink-2">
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

/** The evidence for a node's state, and what the detector has learned. */
export const Detection = ({ node, startsOpen = false }: { node: NodeDto; startsOpen?: boolean }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details
      className="border-t border-line-2 py-3"
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary className="cursor-pointer text-ink-2">{t('profile.detection')}</summary>
      {isOpen && (
        <div className="mt-3 grid grid-cols-1 gap-8 xl:grid-cols-[400px_minmax(0,1fr)]">
          <Evidence node={node} />
          <div className="grid content-start gap-6">
            <section>
              <SectionHead title={t('ui.phi-chart')}>
                <span className="ml-auto">
                  <EmbedButton panel="suspicion" node={node.id} />
                </span>
                <b className={`${node.state === 'up' ? '' : STATE_INK[shownState(node)]}`}>
                  {phiText(node.phi)}{' '}
                  <span className="font-normal text-ink-3">/ {phiText(node.suspicion.downLimit)}</span>
                </b>
              </SectionHead>
              <PhiChart node={node} />
            </section>
            {isPast ? (
              <p className="note">{t('ui.time.phi-only')}</p>
            ) : (
              <section className="grid gap-6 lg:grid-cols-[minmax(0,1fr)_220px]">
                <IntervalChart node={node} />
                <Numbers node={node} />
              </section>
            )}
          </div>
        </div>
      )}
    </details>
  );
};
