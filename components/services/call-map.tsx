import { useMemo } from 'react';

import { textWidth } from '#components/charts/text-width.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { Glyph } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { serviceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { CallDto, WorkloadDto } from '#lib/infrastructure/api/schema.ts';
import { percentText, valueText } from '#lib/view/format/number.ts';
import { layoutCalls } from '#lib/view/topology/call-layout.ts';
import type { PlacedCall } from '#lib/view/topology/call-layout.ts';

import { Replicas } from './replicas.tsx';

/** More lines couldn't be followed. */
const MAX_CALLS = 40;
const NAME_CHARS = 32;
/** Of a box, in pixels: its least width, and what its glyph and padding take. */
const BOX = { least: 120, around: 48 };
const MIN_SCALE = 0.75;
const ARROW = 7;

const Arrow = ({ placed: { points, label }, call }: { placed: PlacedCall; call: CallDto }) => {
  const t = useTranslations();
  const { isFailing, isTcp, isTransferring, currentErrorShare, requestsPerSecond } = call;
  const tip = points.at(-1) ?? label;
  const back = tip.x > label.x ? -ARROW : ARROW;
  const path = points.with(-1, { x: tip.x + back, y: tip.y }).map(({ x, y }, i) => {
    const before = points[i - 1];
    if (before === undefined) return `M${x} ${y}`;
    const middle = (before.x + x) / 2;
    return `C${middle} ${before.y} ${middle} ${y} ${x} ${y}`;
  });
  const color = isFailing ? 'var(--st-suspect)' : 'var(--role-follower)';
  const rate =
    requestsPerSecond === null
      ? '?'
      : isTcp
        ? 'TCP'
        : t('services.per-second', { rate: valueText(requestsPerSecond) });
  return (
    <g>
      <path
        d={path.join('')}
        stroke={color}
        fill="none"
        strokeWidth={isFailing ? 2 : 1}
        strokeDasharray={isTransferring || (requestsPerSecond ?? 0) > 0 ? undefined : '3 3'}
      />
      <path d={`M${tip.x} ${tip.y}l${back} -3.5v7z`} fill={color} />
      <text
        x={label.x}
        y={label.y - 4}
        textAnchor="middle"
        className={`text-11 ${isFailing ? 'fill-suspect-ink font-strong' : 'fill-ink-3'}`}
      >
        {isFailing ? t('services.share-failing', { share: percentText(currentErrorShare ?? 1) }) : rate}
      </text>
    </g>
  );
};

/** Services as boxes, and their calls as arrows from left to right. It shrinks to fit, and scrolls if that isn't enough. */
export const CallMap = ({
  workloads,
  calls: all,
  isPicture = false,
}: {
  workloads: readonly WorkloadDto[];
  /** If there are many, only the first ones are drawn. */
  calls: readonly CallDto[];
  /** It has its full size and no links, for an embedded panel. */
  isPicture?: boolean;
}) => {
  const t = useTranslations();
  const calls = useMemo(() => all.filter(({ from, to }) => from.id !== to.id).slice(0, MAX_CALLS), [all]);
  const [holder, width] = useWidth<HTMLDivElement>();
  const names = useShortNames(
    workloads.map(({ name }) => name),
    NAME_CHARS,
  );
  const byId = useMemo(() => new Map(workloads.map((workload) => [workload.id, workload])), [workloads]);
  const layout = useMemo(() => {
    const widthOf = (id: string): number => {
      const { name = '' } = byId.get(id) ?? {};
      return Math.max(BOX.least, BOX.around + Math.ceil(textWidth(names.get(name) ?? name, 14)));
    };
    return layoutCalls(
      calls.map(({ from, to }) => ({ from: from.id, to: to.id })),
      widthOf,
    );
  }, [calls, byId, names]);
  const zoom = isPicture ? 1 : Math.max(MIN_SCALE, Math.min(1, width / layout.width));
  const byEnds = new Map(calls.map((call) => [`${call.from.id}\n${call.to.id}`, call]));
  return (
    <div
      ref={holder}
      className={isPicture ? '' : 'scroll-x w-full'}
      style={isPicture ? { width: layout.width } : undefined}
      role="group"
      aria-label={t('services.map')}
      tabIndex={isPicture ? undefined : 0}
    >
      {calls.length < all.length && (
        <p className="note mb-3">{t('services.map-some', { shown: calls.length })}</p>
      )}
      {width > 0 && (
        <div className="relative" style={{ width: layout.width, height: layout.height, zoom }}>
          <svg width={layout.width} height={layout.height} aria-hidden="true" className="absolute">
            {layout.calls.map((placed) => {
              const key = `${placed.from}\n${placed.to}`;
              const call = byEnds.get(key);
              return call && <Arrow key={key} placed={placed} call={call} />;
            })}
          </svg>
          {layout.workloads.map(({ id, x, y, width: boxWidth, height }) => {
            const workload = byId.get(id);
            const place = { left: x, top: y, width: boxWidth, height };
            const box = 'absolute flex flex-col justify-center rounded-2 border border-line-2 bg-ground px-3';
            if (workload === undefined)
              return (
                <span key={id} className={`${box} border-dashed text-ink-3`} style={place}>
                  {t('services.unknown-caller')}
                </span>
              );
            const content = (
              <>
                <span className="flex items-center gap-2 font-strong">
                  <Glyph name={workload.status} />
                  <span className="truncate">
                    <ShortName name={workload.name} among={names} />
                  </span>
                </span>
                <span className="truncate pl-5 text-12 text-ink-3">
                  {workload.kind === null ? workload.namespace : <Replicas workload={workload} />}
                </span>
              </>
            );
            return isPicture ? (
              <span key={id} className={box} style={place}>
                {content}
              </span>
            ) : (
              <Link key={id} href={serviceHref(id)} className={`${box} hover:border-ink`} style={place}>
                {content}
              </Link>
            );
          })}
        </div>
      )}
    </div>
  );
};
