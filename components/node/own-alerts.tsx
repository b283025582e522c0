import { AlertMark } from '#components/alerts/marks.tsx';
import { useLatest } from '#components/charts/use-latest.ts';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';

import { useProfile } from '#components/profile/use-profile.ts';
import type { Subject } from '#components/profile/use-profile.ts';

const REFRESH_MS = 5000;
const LISTED = 20;

/** A button that lists the most urgent alerts of a node or a cluster. Nothing if there are none. */
export const OwnAlerts = ({ of }: { of: Subject }) => {
  const t = useTranslations();
  const lang = useLang();
  const { since } = useTimes();
  const { text: at } = useInstant();
  const profile = useProfile(of);
  const filters = profile.data?.alertFilters ?? [];
  const {
    data = [],
    error,
    isLoading,
  } = useLatest(
    ['own-alerts', filters, lang],
    null,
    () => Promise.all(filters.map((q) => getJson(address('/api/alerts', { q, at, lang, limit: LISTED })))),
    REFRESH_MS,
  );
  const alerts = new Map(data.flatMap((each) => each.alerts).map((alert) => [alert.id, alert]));
  const firing = [...alerts.values()].filter(({ state }) => state === 'firing');
  const more = filters.find((_, i) => (data[i]?.total ?? 0) > LISTED);
  if (isLoading || (profile.data ?? profile.error) === undefined) return <Pending />;
  if (error === undefined && alerts.size === 0) return null;
  return (
    <DialogButton
      label={
        error === undefined
          ? t('profile.alert-count', { count: firing.length, more: String(more !== undefined) })
          : t('profile.alerts-unknown')
      }
      title={t('profile.alerts')}
      shape="drawer"
    >
      {() => (
        <div data-testid="own-alerts">
          <Failure message={error?.message} />
          <ul>
            {[...alerts.values()].map((alert) => (
              <li
                key={alert.id}
                className="flex flex-wrap items-center gap-x-3 border-b border-line py-2 [overflow-wrap:anywhere]"
              >
                <AlertMark alert={alert} />
                <Link href={`/alerts?alert=${encodeURIComponent(alert.id)}`} className="font-strong">
                  {alert.rule}
                </Link>
                <span className="text-ink-2">
                  {alert.annotations.summary ?? alert.node ?? alert.labels.instance}
                </span>
                <span className="text-ink-3">{since(alert.since)}</span>
              </li>
            ))}
          </ul>
          {more !== undefined && (
            <Link href={`/alerts?q=${encodeURIComponent(more)}`} className="btn mt-3">
              {t('profile.all-alerts')}
            </Link>
          )}
        </div>
      )}
    </DialogButton>
  );
};
