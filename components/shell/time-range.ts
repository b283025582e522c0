import { usePathname, useSearchParams } from 'next/navigation';

import { useTranslations } from '#components/translations.tsx';
import { fittedRange } from '#lib/model/fitted-range.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { formatRange, parseRange } from '#lib/view/time-range.ts';

import { useInstant } from './instant.tsx';
import { useRecorded } from './live.ts';
import { useClockValue } from './use-now.ts';

const NAMES = ['15m', '1h', '6h', '24h', '7d'] as const;
/** These pages show data that may be older than the installation. */
const OF_PUSHED_DATA = /^\/(?:explore|dashboards|logs|traces|rules)/;

interface Range {
  readonly spanMs: Ms;
  /** What headings call the range, such as "Last 6 h". */
  readonly text: string;
  /** The nearest range that embeds offer. It may be another length, so it is no heading. */
  readonly name: (typeof NAMES)[number];
}

/** Returns a function that names a range that ends at the page's time. */
export const useRangeText = (): ((spanMs: Ms) => string) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  return (spanMs) => {
    if (isPast) return t('ui.time.range.before', { spanMs });
    const name = NAMES.find((each) => each === formatRange(spanMs));
    if (name !== undefined) return t(`ui.time.range.${name}`);
    const count = spanMs / (365 * DAY_MS);
    return Number.isInteger(count)
      ? t('ui.time.range.years', { count })
      : t('ui.time.range.last', { spanMs });
  };
};

/** The range that every chart shows, from `?range=` or else fitted to the history. It ends at the page's time. */
export const useRange = (): Range => {
  const chosenMs = parseRange(useSearchParams().get('range'));
  const { since, openedAt } = useRecorded();
  const { at } = useInstant();
  const mayBeOlder = OF_PUSHED_DATA.test(usePathname());
  const usualMs = useClockValue((now) =>
    fittedRange((at?.getTime() ?? (now || openedAt)) - since, mayBeOlder),
  );
  const spanMs = chosenMs ?? usualMs;
  const name = NAMES.find((each) => (parseRange(each) ?? 0) >= spanMs) ?? '7d';
  return { spanMs, text: useRangeText()(spanMs), name };
};
