import { textWidth } from '#components/charts/text-width.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { GlyphAt } from '#components/marks/glyphs.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Succession } from '#lib/consensus/history/successions.ts';
import type { Ms } from '#lib/model/time.ts';

const Y = 40;
const GAP = 10;

interface Note {
  readonly x: number;
  readonly glyph: 'down' | 'leader';
  readonly label: string;
  /** The x position of the text; null if only the glyph fits. */
  readonly textX: number | null;
}

interface Wanted {
  readonly x: number;
  readonly glyph: Note['glyph'];
  /** Alternative labels, longest first. */
  readonly labels: readonly [string, ...string[]];
  readonly leftOf: number;
}

/** Places each label next to its glyph where it fits, shortened if necessary. The newest labels have priority. */
const placed = (wanted: readonly Wanted[], scale: TimeScale): Note[] => {
  const taken: [number, number][] = wanted.map(({ x }) => [x - 6, x + 6]);
  const free = (from: number, to: number): boolean =>
    from >= scale.left && to <= scale.right && taken.every(([a, b]) => to <= a || from >= b);
  /** A label beyond another glyph would seem to belong to that glyph. */
  const isBeside = (to: number, leftOf: number): boolean => !wanted.some(({ x }) => x > to && x < leftOf);
  return wanted.map(({ x, glyph, labels, leftOf }) => {
    const places = labels.flatMap((label) => {
      const width = textWidth(label, 11);
      const right = x + GAP;
      const left = leftOf - GAP - width;
      const near = glyph === 'leader' ? [right, left] : [left, right];
      return near.map((from) => ({ label, from, to: from + width }));
    });
    const place = places.find(({ from, to }) => free(from, to) && isBeside(to, leftOf));
    if (place !== undefined) taken.push([place.from, place.to]);
    return { x, glyph, label: place?.label ?? labels[0], textX: place?.from ?? null };
  });
};

/** Marks above the lanes when a leader was lost and when the next one was elected. */
export const SuccessionNotes = ({
  successions,
  scale,
}: {
  successions: readonly Succession[];
  scale: TimeScale;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const shown = (at: Ms): boolean => at >= scale.from && at <= scale.to;
  const wanted = successions.toReversed().flatMap(({ lost, elected, attempts }) => {
    const notes: Wanted[] = [];
    if (elected !== null && shown(elected.at)) {
      const gapMs = lost === null ? 0 : elected.at - lost.at;
      const code =
        gapMs === 0
          ? 'consensus.elected-at'
          : attempts === null
            ? 'consensus.elected-gap'
            : 'consensus.elected-after';
      const x = scale.x(elected.at);
      notes.push({
        x,
        glyph: 'leader',
        labels:
          elected.isFound === true
            ? [t('consensus.found')]
            : [
                t(code, { time: clock(elected.at), gapMs, count: attempts ?? 0 }),
                t('consensus.elected-at', { time: clock(elected.at) }),
              ],
        leftOf: lost === null ? x : scale.x(lost.at),
      });
    }
    if (lost !== null && shown(lost.at)) {
      const x = scale.x(lost.at);
      notes.push({ x, glyph: 'down', labels: [t('consensus.lost-at', { time: clock(lost.at) })], leftOf: x });
    }
    return notes;
  });
  return placed(wanted, scale).map(({ x, glyph, label, textX }) => (
    <g key={`${glyph} ${x}`} data-note={glyph}>
      <GlyphAt name={glyph} x={x} y={Y} size={glyph === 'leader' ? 12 : 10} />
      {textX !== null && (
        <text x={textX} y={Y + 4} fontSize="11" fill="var(--ink-3)">
          {label}
        </text>
      )}
      <title>{label}</title>
    </g>
  ));
};
