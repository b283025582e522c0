import { STATUS_INK } from '#components/marks/glyphs.tsx';
import { useLang, useTranslate, useTranslations } from '#components/translations.tsx';
import { writeSpan } from '#lib/messages/duration.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';
import type { Ms } from '#lib/model/time.ts';
import type { NodeDto, NodeRowDto } from '#lib/status/schema.ts';
import { exactSuspicion, MARKS } from '#lib/status/summaries/suspicion.ts';
import type { Suspicion } from '#lib/status/summaries/suspicion.ts';
import { phiText } from '#lib/view/format/number.ts';

/** Suspicion as a ring, a bar and a scale. They glide between readings, but jump with the state. */

const STATE_COLOUR: Readonly<Record<ShownState, string>> = {
  up: 'var(--st-ok)',
  recovering: 'var(--st-ok)',
  suspect: 'var(--st-suspect)',
  down: 'var(--st-down)',
  unknown: 'var(--st-unknown)',
  degraded: 'var(--st-suspect)',
  maintenance: 'var(--st-maint)',
};

const glideOf = (state: ShownState): string =>
  state === 'suspect' ? 'duration-1000 ease-linear motion-safe:transition-all motion-reduce:duration-0' : '';
const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;

/** For use inside an `<svg>`, around its origin. */
export const SuspicionRing = ({
  suspicion: { state, share },
  radius,
}: {
  suspicion: Suspicion;
  radius: number;
}) => (
  <circle
    key={state}
    r={radius}
    pathLength={100}
    stroke={STATE_COLOUR[state]}
    strokeWidth={3}
    strokeDasharray={`${100 * share} 100`}
    transform="rotate(-90)"
    className={glideOf(state)}
  />
);

/** The bar without words, with a mark where a node becomes suspect. */
export const SuspicionTrack = ({
  suspicion: { state, share },
  className,
}: {
  suspicion: Pick<Suspicion, 'state' | 'share'>;
  className: string;
}) => (
  <span
    className={`relative block flex-none rounded-full bg-line ${className}`}
    data-share={share.toFixed(2)}
  >
    {state !== 'unknown' && (
      <span
        key={state}
        className={`block h-full min-w-1.5 rounded-[inherit] ${glideOf(state)}`}
        style={{ width: percent(share), background: STATE_COLOUR[state] }}
      />
    )}
    <span className="absolute -inset-y-[3px] w-px bg-(--control)" style={{ left: percent(MARKS.suspect) }} />
  </span>
);

/** For a row. In a narrow place, its words go below it. */
export const SuspicionBar = ({ suspicion }: { suspicion: Suspicion }) => {
  const { state, text } = suspicion;
  return (
    <span
      className="flex gap-x-3 gap-y-1 max-sm:flex-col max-sm:pt-2.5 max-sm:pb-1 sm:items-center"
      data-suspicion={state}
    >
      <SuspicionTrack suspicion={suspicion} className="h-1.5 w-24" />
      <span className={`text-12 whitespace-nowrap ${state === 'up' ? 'text-ink-3' : STATUS_INK[state]}`}>
        {useTranslate()(text)}
      </span>
    </span>
  );
};

/** For one node: its silence, and the limits in seconds. */
export const SuspicionScale = ({ node, detail }: { node: NodeRowDto; detail: NodeDto['suspicion'] }) => {
  const t = useTranslations();
  const lang = useLang();
  const { limits, suspectLimit } = detail;
  const suspicion = exactSuspicion({ ...node, phi: detail.phi }, detail);
  const { state, text } = suspicion;
  const limitOf = (silenceMs: Ms, phi?: number): React.ReactNode => (
    <b className="block text-13 text-ink">
      {writeSpan(silenceMs, lang)}
      {phi !== undefined && <span className="font-normal text-ink-3"> · φ {phiText(phi)}</span>}
    </b>
  );
  return (
    <div data-testid="suspicion-scale" data-suspicion={state}>
      <p className={`mb-2.5 text-18 font-head ${STATUS_INK[state]}`}>{useTranslate()(text)}</p>
      <div className="relative">
        <SuspicionTrack suspicion={suspicion} className="h-4 !rounded-1" />
        {Object.values(MARKS).map((mark) => (
          <span
            key={mark}
            className="absolute -inset-y-1.5 w-0.5 -translate-x-px bg-ink last:-translate-x-full"
            style={{ left: percent(mark) }}
          />
        ))}
      </div>
      <ul
        className="mt-2.5 grid text-center text-12 text-ink-3"
        style={{
          gridTemplateColumns: `${percent(2 * MARKS.usual)} ${percent(2 * (MARKS.suspect - 2 * MARKS.usual))} 1fr`,
        }}
      >
        <li>
          {limits && limitOf(limits.usualMs)} {t('suspicion.usual')}
        </li>
        <li>
          {limits && limitOf(limits.suspectMs, Math.min(suspectLimit, limits.downPhi))}{' '}
          {t('ui.state.suspect')}
        </li>
        <li className="text-right">
          {limits && limitOf(limits.downMs, limits.downPhi)}{' '}
          {t(limits === undefined ? 'ui.state.down' : `suspicion.down-by.${limits.downBy}`)}
        </li>
      </ul>
    </div>
  );
};
