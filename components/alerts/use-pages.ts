import { useRead } from '#components/shell/read.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { address } from '#lib/view/api.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';

/** Up to this many alerts are shown together, so that equal ones fold into one row. */
const WHOLE = 1000;
/** More are shown in pages of this size. */
export const PAGE_ALERTS = 50;
const ANY_STATE = ['firing', 'pending', 'suppressed', 'resolved'] as const;
const REFRESH_MS = 2000;

/** The most urgent alerts, without a filter. */
export const useFirstPage = (changed: unknown) =>
  useRead(address('/api/alerts', { limit: PAGE_ALERTS, whole: WHOLE }), REFRESH_MS, changed);

/**
 * The alerts for the filter and the position in the URL. If the first page has all alerts, the browser filters them
 * itself. The open alert is always included, since a link may lead to one on any page, or it may have resolved.
 */
export const useShownPage = (first: AlertsDto, changed: unknown) => {
  const { options } = useOptions();
  const [q, open] = [options.get('q'), options.get('alert')];
  const isWhole = first.next === null;
  const from = isWhole ? 0 : Math.max(0, Math.trunc(Number(options.get('from'))) || 0);
  const isFirst = isWhole || (q === null && from === 0);
  const asked = isFirst
    ? null
    : address('/api/alerts', { q, cursor: from, limit: PAGE_ALERTS, whole: WHOLE });
  const other = useRead(asked, REFRESH_MS, changed);
  const { alerts, total, names } = (isFirst ? first : other.data) ?? { alerts: [], total: 0, names: [] };
  const isElsewhere = open !== null && !alerts.some(({ id }) => id === open);
  const linked = useRead(
    isElsewhere ? address('/api/alerts', { id: open, state: ANY_STATE, limit: 1 }) : null,
    REFRESH_MS,
    changed,
  );
  const extra = isElsewhere ? (linked.data?.alerts ?? []).filter(({ id }) => id === open) : [];
  return {
    alerts: [...extra, ...alerts],
    from,
    to: from + alerts.length,
    total,
    names,
    isPaged: from > 0 || total > WHOLE,
    /** False while the alerts for another filter are still shown, which says nothing about this one. */
    isRead: isFirst || !(other.isLoading || other.error !== undefined),
    error: isFirst ? undefined : other.error,
  };
};

export type ShownPage = ReturnType<typeof useShownPage>;
