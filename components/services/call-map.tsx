import { useWidth } from '#components/charts/use-width.ts';
import { Glyph, LEVEL_GLYPH } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { serviceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { CallDto, WorkloadDto } from '#lib/infrastructure/api/schema.ts';
import { percentText, valueText } from '#lib/view/format/number.ts';
import { layoutCalls } from '#lib/view/topology/call-layout.ts';
import { serviceLevel } from '#lib/view/topology/service-state.ts';

import { Replicas } from './replicas.tsx';

/** More lines couldn't be followed. */
const MAX_CALLS = 30;
/** The last part of each line is straight, below its label. */
const STRAIGHT = 62;

/** Services as boxes, and their calls as arrows from left to right. The table has the same calls. */
export const CallMap = ({
  workloads,
  calls: all,
}: {
  workloads: readonly WorkloadDto[];
  /** If there are many, only the first ones are drawn. */
  calls: readonly CallDto[];
}) => {
  const t = useTranslations();
  const calls = all.slice(0, MAX_CALLS);
  const [holder, width] = useWidth<HTMLDivElement>();
  const names = useShortNames(
    workloads.map(({ name }) => name),
    18,
  );
  const layout = layoutCalls(
    calls.map(({ from, to }) => ({ from: from.id, to: to.id })),
    width,
  );
  const byId = new Map(workloads.map((workload) => [workload.id, workload]));
  const byEnds = new Map(calls.map((call) => [`${call.from.id}\n${call.to.id}`, call]));
  return (
    <div
      ref={holder}
      className="wide scroll-x w-full"
      role="group"
      aria-label={t('services.map')}
      tabIndex={0}
    >
      {calls.length < all.length && (
        <p className="note mb-3">{t('services.map-some', { shown: calls.length })}</p>
      )}
      {width > 0 && (
        <div className="relative" style={{ width: layout.width, height: layout.height }}>
          <svg width={layout.width} height={layout.height} aria-hidden="true" className="absolute">
            {layout.calls.map(({ from, to, start, end }) => {
              const call = byEnds.get(`${from}\n${to}`);
              const isFailing = call?.isFailing === true;
              const isActive = (call?.requestsPerSecond ?? 0) > 0;
              const turn = end.x - STRAIGHT;
              const bend = Math.max(30, Math.abs(turn - start.x) / 2);
              const color = isFailing ? 'var(--st-suspect)' : 'var(--role-follower)';
              return (
                <g key={`${from} ${to}`} stroke={color} fill="none">
                  <path
                    d={`M${start.x} ${start.y}C${start.x + bend} ${start.y} ${turn - bend} ${end.y} ${turn} ${end.y}H${end.x - 7}`}
                    strokeWidth={isFailing ? 2 : 1}
                    strokeDasharray={isActive ? undefined : '3 3'}
                  />
                  <path d={`M${end.x} ${end.y}l-8 -3.5v7z`} fill={color} stroke="none" />
                  <text
                    x={end.x - 10}
                    y={end.y - 4}
                    textAnchor="end"
                    stroke="none"
                    className={`text-11 ${isFailing ? 'fill-suspect-ink font-strong' : 'fill-ink-3'}`}
                  >
                    {isFailing && call?.currentErrorShare !== null
                      ? t('services.share-failing', { share: percentText(call?.currentErrorShare ?? 0) })
                      : call?.requestsPerSecond == null
                        ? '?'
                        : t('services.per-second', { rate: valueText(call.requestsPerSecond) })}
                  </text>
                </g>
              );
            })}
          </svg>
          {layout.workloads.map(({ id, x, y, width: boxWidth, height }) => {
            const workload = byId.get(id);
            const place = { left: x, top: y, width: boxWidth, height };
            const box = 'absolute flex flex-col justify-center rounded-2 border border-line-2 bg-ground px-3';
            return workload === undefined ? (
              <span key={id} className={`${box} border-dashed text-ink-3`} style={place}>
                {t('services.unknown-caller')}
              </span>
            ) : (
              <Link key={id} href={serviceHref(id)} className={`${box} hover:border-ink`} style={place}>
                <span className="flex items-center gap-2 font-strong">
                  <Glyph name={LEVEL_GLYPH[serviceLevel(workload, all)]} />
                  <span className="truncate">
                    <ShortName name={workload.name} among={names} />
                  </span>
                </span>
                <span className="truncate pl-5 text-12 text-ink-3">
                  {workload.kind === null ? workload.namespace : <Replicas workload={workload} />}
                </span>
              </Link>
            );
          })}
        </div>
      )}
    </div>
  );
};
