import { Search } from 'lucide-react';

import { LoginLink } from '#components/accounts/login-link.tsx';
import { useReader } from '#components/accounts/reader.tsx';
import { Button } from '#components/marks/button.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { clockTime } from '#lib/view/format/time.ts';
import { toServerTime } from '#lib/view/client/server-clock.ts';

import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { LostBand } from '#components/shell/lost-connection.tsx';
import { PreferencesMenu } from '#components/shell/preferences-menu.tsx';
import { useBrowserClock, useStoppedAt } from '#components/shell/use-now.ts';

const STALE_MS = 10_000;

/** Rounds ages of more than a minute to minutes, so that screen readers don't announce them every second. */
const wholeMinutes = (ms: number): number =>
  ms < 60_000 ? Math.max(0, ms) : Math.floor(ms / 60_000) * 60_000;

/** The age or the time of the snapshot. While it is fresh, only screen readers and wall mode get it. */
const SnapshotAge = () => {
  const t = useTranslations();
  const lang = useLang();
  const now = useBrowserClock();
  const isLost = useStoppedAt() !== null;
  const { isPast } = useInstant();
  const { connected, rejected, receivedAt, at } = useSnapshot();
  if (isPast && now !== 0) {
    const agoMs = at === null ? 0 : wholeMinutes(toServerTime(now) - Date.parse(at));
    return (
      <span role="status" aria-live="polite" data-testid="snapshot-age">
        {at === null ? (
          t('ui.loading')
        ) : (
          <>
            <span className="max-xl:hidden">
              {t('ui.time.as-of', { clock: clockTime(at, lang, now), agoMs })}
            </span>
            <span className="xl:hidden">{t('ui.time.ago', { spanMs: agoMs })}</span>
          </>
        )}
      </span>
    );
  }
  if (now !== 0 && rejected && at !== null)
    return (
      <span role="status" data-testid="snapshot-age" className="text-suspect-ink">
        {t('ui.live-paused', { sinceAt: at })}
      </span>
    );
  if (now === 0 || receivedAt === 0 || at === null)
    return isLost ? null : <span className="wide text-ink-3">{t('ui.connecting')}</span>;
  const ageMs = Math.max(0, now - receivedAt);
  const isStale = ageMs > STALE_MS || (!connected && ageMs > 3000);
  return (
    <span
      role="status"
      aria-live="off"
      className={isStale ? 'truncate' : 'not-in-data-wall:sr-only'}
      data-testid="snapshot-age"
    >
      {!isStale && <span className="text-ink-3">{t('ui.updated')} </span>}
      {isStale ? (
        <b className="text-suspect-ink">
          {t('ui.stale', { sinceAt: new Date(toServerTime(receivedAt)).toISOString() })}
        </b>
      ) : (
        <b>{t('ui.age', { ageMs: Math.round(ageMs / 100) * 100 })}</b>
      )}
    </span>
  );
};

/** Leads to the reader's account, or to the login page. Nothing if nobody needs an account. */
const AccountLink = () => {
  const t = useTranslations();
  const { accounts, user } = useReader();
  if (!accounts) return null;
  return user === null ? (
    <LoginLink className="btn" />
  ) : (
    <Link className="btn ghost" href="/settings/accounts" title={t('accounts.you', { name: user.name })}>
      {user.name}
    </Link>
  );
};

export const Strip = ({
  onKeys,
  onSearch,
  time,
  sample,
}: {
  onKeys: () => void;
  onSearch: () => void;
  time: React.ReactNode;
  sample: React.ReactNode;
}) => {
  const t = useTranslations();
  return (
    <header className="strip">
      {time}
      <Button className="font-normal text-ink-3 min-[1400px]:w-48" onClick={onSearch}>
        <Search size={14} strokeWidth={1.5} aria-hidden="true" />
        <span className="max-[1400px]:sr-only">{t('ui.nav.search')}</span>
        <span className="kbd ml-auto max-[1400px]:hidden">Ctrl K</span>
      </Button>
      <SnapshotAge />
      <span className="flex-1" />
      {sample}
      <span className="wide empty:hidden">
        <AccountLink />
      </span>
      <PreferencesMenu onKeys={onKeys} />
      <LostBand />
    </header>
  );
};
