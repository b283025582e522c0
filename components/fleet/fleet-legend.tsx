import { useTranslations } from '#components/translations.tsx';
import { PHI_APPEARANCES, STATE_APPEARANCES } from '#lib/view/topology/appearance.ts';
import type { Colouring, Appearance } from '#lib/view/topology/appearance.ts';

import { corners, APPEARANCE_STYLES } from './draw-honeycomb.ts';

const SIZE = 16;

/** A hexagon as it appears on the map. */
const Swatch = ({ appearance }: { appearance: Appearance }) => {
  const { fill, stroke, width, isDashed, ink, hasCross } = APPEARANCE_STYLES[appearance];
  return (
    <svg width={SIZE} height={SIZE} viewBox={`0 0 ${SIZE} ${SIZE}`} aria-hidden="true" className="flex-none">
      <polygon
        points={corners(SIZE / 2, SIZE / 2, 7)
          .map((corner) => corner.map((part) => part.toFixed(1)).join(','))
          .join(' ')}
        fill={fill === null ? 'none' : `var(${fill})`}
        stroke={stroke === null ? 'none' : `var(${stroke})`}
        strokeWidth={width}
        strokeDasharray={isDashed ? '2.5 1.6' : undefined}
      />
      {hasCross && (
        <path d="m5.4 5.4 5.2 5.2m0-5.2-5.2 5.2" fill="none" stroke={`var(${ink})`} strokeWidth="1.5" />
      )}
    </svg>
  );
};

/** The meaning of the colors, with the number of nodes for each. */
export const FleetLegend = ({
  counts,
  colouring,
}: {
  counts: ReadonlyMap<Appearance, number>;
  colouring: Colouring;
}) => {
  const t = useTranslations();
  return (
    <ul
      className="flex flex-wrap items-center gap-x-4 gap-y-1 text-12 text-ink-2"
      aria-label={t(colouring === 'place' ? 'fleet.legend-places' : 'fleet.legend')}
    >
      {(colouring === 'state' ? STATE_APPEARANCES : PHI_APPEARANCES).map((appearance) => {
        const count = counts.get(appearance) ?? 0;
        if (count === 0 && (appearance === 'cut-off' || appearance === 'critical')) return null;
        return (
          <li
            key={appearance}
            data-look={appearance}
            className={`inline-flex items-center gap-1.5 whitespace-nowrap ${count === 0 ? 'text-ink-3' : ''}`}
          >
            <span className={count === 0 ? 'opacity-45' : ''}>
              <Swatch appearance={appearance} />
            </span>
            {t(`fleet.look.${appearance}`)}{' '}
            <b className={count === 0 ? 'font-normal' : 'font-head text-ink'}>{count.toLocaleString('en')}</b>
          </li>
        );
      })}
    </ul>
  );
};
