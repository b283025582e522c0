import { useTranslations } from '#components/translations.tsx';
import type { TimeScale } from '#components/charts/time-scale.ts';
import type { Agreement } from '#lib/consensus/history/role-history.ts';
import type { Ms } from '#lib/model/time.ts';

import { agreementAt } from './lane-ends.tsx';

const HEIGHT = 26;

/** How many voters name the same leader, compared with the majority. At the right end: the leader at the cursor. */
export const AgreeLane = ({
  agreed,
  names,
  voters,
  quorumSize,
  at,
  scale,
  top,
}: {
  agreed: readonly Agreement[];
  names: ReadonlyMap<string, string>;
  voters: number;
  quorumSize: number;
  at: Ms;
  scale: TimeScale;
  top: number;
}) => {
  const t = useTranslations();
  const hasRoom = scale.left > 40;
  const chosen = agreementAt(agreed, at);
  const bottom = top + HEIGHT;
  const y = (count: number): number => bottom - (HEIGHT * count) / Math.max(1, voters);
  const shown = agreed.filter((each) => each.to > scale.from && each.from < scale.to);
  let line = '';
  let short = '';
  shown.forEach(({ from, to, count }, i) => {
    const before = shown[i - 1];
    const x = scale.x(from);
    line += `${before !== undefined && before.to === from ? 'L' : 'M'}${x} ${y(count)}H${scale.x(to)}`;
    if (count < quorumSize) short += `M${x} ${bottom}H${scale.x(to)}V${y(quorumSize)}H${x}z`;
  });
  return (
    <>
      <g data-testid="agree">
        {hasRoom && (
          <text x="0" y={top + 16} fontSize="12" fill="var(--ink-2)">
            {t('consensus.agree')}
          </text>
        )}
        <path d={short} fill="var(--st-down)" />
        <path d={line} fill="none" stroke="var(--ink-2)" strokeWidth="1.5" />
        <path
          d={`M${scale.left} ${y(quorumSize)}H${scale.right}`}
          stroke="var(--ink)"
          strokeWidth="1"
          strokeDasharray="3 3"
        />
        {hasRoom && (
          <text x={scale.left - 6} y={y(quorumSize) + 4} textAnchor="end" fontSize="11" fill="var(--ink-3)">
            {quorumSize}
          </text>
        )}
      </g>
      {hasRoom && (
        <text x={scale.right + 12} y={top + 17} fontSize="12" fill="var(--ink-2)">
          {chosen === null || chosen.leader === null
            ? t(chosen === null ? 'consensus.not-read' : 'consensus.agree-nobody')
            : t('consensus.agree-on', {
                count: chosen.count,
                voters,
                node: names.get(chosen.leader) ?? chosen.leader,
              })}
        </text>
      )}
    </>
  );
};
