import dynamic from 'next/dynamic';

import { Glyph } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { NodeDto } from '#lib/status/schema.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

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
export const Detection = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  return (
    <div className="mb-6 grid grid-cols-1 gap-8 xl:grid-cols-[280px_minmax(0,1fr)]">
      <Evidence node={node} />
      {useInstant().isPast ? (
        <p className="note">{t('ui.time.phi-only')}</p>
      ) : (
        <section className="grid grid-cols-1 items-start gap-6 lg:grid-cols-[minmax(0,1fr)_220px]">
          <IntervalChart node={node} />
          <Numbers node={node} />
          <p className="text-ink-2">
            {node.suspicion.explain.text} {node.suspicion.limitedBy?.text}
          </p>
        </section>
      )}
    </div>
  );
};
