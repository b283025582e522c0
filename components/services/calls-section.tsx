import { SectionHead } from '#components/marks/section-head.tsx';
import { useRead } from '#components/shell/read.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useTranslations } from '#components/translations.tsx';
import type { CallDto } from '#lib/infrastructure/api/schema.ts';
import { address } from '#lib/view/api.ts';
import type { Query } from '#lib/view/api.ts';

import { CallTable } from './call-table.tsx';

/** What the numbers of a call cover without a range. A shorter one may not hold two scrapes. */
const USUAL_MS = 5 * 60_000;
/** Long ranges are expensive to read, and their averages move slowly. */
const READS_PER_RANGE = 100;
const MAX_REFRESH_MS = 3_600_000;
const UNREAD = { requestsPerSecond: null, errorShare: null, p50Ms: null, p99Ms: null };

const keyOf = ({ from, to }: CallDto): string => `${from.id} ${to.id}`;

/**
 * The state of calls, with their numbers over the page's range. Until those are read, it shows those of five minutes.
 * @param selected what `calls` were read with
 */
export const CallsSection = ({
  calls,
  selected,
  className = '',
}: {
  calls: readonly CallDto[];
  selected: Query<'/api/infrastructure'>;
  className?: string;
}) => {
  const t = useTranslations();
  const { spanMs, text } = useRange();
  const isLonger = spanMs > USUAL_MS;
  const { data, error, isLoading } = useRead(
    isLonger ? address('/api/infrastructure', { ...selected, rangeMs: spanMs }) : null,
    Math.min(MAX_REFRESH_MS, spanMs / READS_PER_RANGE),
    calls
      .filter(({ isFailing }) => isFailing)
      .map(keyOf)
      .toSorted()
      .join() + calls.length,
  );
  const isRead = isLonger && data !== undefined && !isLoading && error === undefined;
  const inRange = new Map(data?.calls.map((call) => [keyOf(call), call]));
  return (
    <section className={`min-w-0 ${className}`} data-testid="calls-section">
      <SectionHead title={t('services.calls')} note={isRead ? text : t('ui.last-5min')} />
      {error !== undefined && (
        <p role="alert" className="mb-2 text-suspect-ink">
          {t('services.range-unread', { reason: error.message })}
        </p>
      )}
      <CallTable calls={calls} numbersOf={(call) => (isRead ? (inRange.get(keyOf(call)) ?? UNREAD) : call)} />
    </section>
  );
};
