import { useLatest } from '#components/charts/use-latest.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Ms } from '#lib/model/time.ts';
import { partsOf } from '#lib/view/query/parts.ts';
import type { Part } from '#lib/view/query/parts.ts';
import { queryAt, QueryError } from '#lib/view/client/prometheus.ts';
import type { Source } from '#lib/view/client/prometheus.ts';

const REFRESH_MS = 10_000;

interface Counted extends Part {
  /** How many series it returns; null if it can't be evaluated alone. */
  readonly series: number | null;
}

const countParts = (expr: string, at: Ms, source: Source): Promise<Counted[]> =>
  Promise.all(
    partsOf(expr).map(async (part): Promise<Counted> => {
      const vector = part.isRange ? `last_over_time(${part.text})` : part.text;
      try {
        const { series } = await queryAt({ expr: `count(${vector})`, limit: 1, at, source });
        return { ...part, series: series[0]?.points[0]?.value ?? 0 };
      } catch (cause) {
        if (cause instanceof QueryError) return { ...part, series: null };
        throw cause;
      }
    }),
  );

/** How many series each part of an expression returns, so that one sees which part finds nothing. */
const Explain = ({ expr, at, source }: { expr: string; at: Ms; source: Source }) => {
  const t = useTranslations();
  const { data } = useLatest(['explain', source, expr], Math.floor(at / REFRESH_MS), () =>
    countParts(expr, at, source),
  );
  return (
    <ul className="mb-3 ml-6 text-12" data-testid="explain" aria-busy={data === undefined}>
      {(data ?? []).map((part, i) => (
        <li
          key={`${i} ${part.text}`}
          className="flex gap-3 border-b border-line py-1"
          style={{ paddingLeft: part.depth * 16 }}
        >
          <span className="min-w-0 flex-1 truncate font-mono" title={part.text}>
            {part.text}
          </span>
          <span className={part.series === 0 ? 'text-suspect-ink' : 'text-ink-2'}>
            {part.series === null ? '–' : t('explore.series-count', { count: part.series })}
          </span>
        </li>
      ))}
    </ul>
  );
};
export default Explain;
