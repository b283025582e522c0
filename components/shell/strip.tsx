import { Keyboard, Search, Zap } from 'lucide-react';

import { LoginLink } from '#components/accounts/login-link.tsx';
import { useRights } from '#components/accounts/rights.tsx';
import { useReader } from '#components/accounts/reader.tsx';
import { Button } from '#components/marks/button.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { clockTime } from '#lib/view/format/time.ts';
import { toServerTime } from '#lib/view/client/server-clock.ts';

import { ClusterPicker } from './cluster-picker.tsx';
import { useInstant } from './instant.tsx';
import { Link } from './link.tsx';
import { useSnapshot } from './live.ts';
import { LostBand } from './lost-connection.tsx';
import { LanguageButton, ThemeButton } from './preference-buttons.tsx';
import { useBrowserClock, useStoppedAt } from './use-now.ts';

const STALE_MS = 10_000;

/** Rounds ages of more than a minute to minutes, so that screen readers don't announce them every second. */
const wholeMinutes = (ms: number): number =>
  ms < 60_000 ? Math.max(0, ms) : Math.floor(ms / 60_000) * 60_000;

/** The age or the time of the snapshot. It changes to "stale since" when frames stop arriving. */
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
    return isLost ? null : <span className="text-ink-3">{t('ui.connecting')}</span>;
  const ageMs = Math.max(0, now - receivedAt);
  const isStale = ageMs > STALE_MS || (!connected && ageMs > 3000);
  return (
    <span role="status" aria-live="off" data-testid="snapshot-age">
      <span className="text-ink-3 max-xl:hidden">{t('ui.updated')} </span>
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
  onFaults,
  onHelp,
  onSearch,
  time,
}: {
  onFaults: () => void;
  onHelp: () => void;
  onSearch: () => void;
  time: React.ReactNode;
}) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const { status } = useSnapshot();
  const { isEditor } = useRights();
  return (
    <header className="strip">
      <ClusterPicker />
      {time}
      <span className="flex-1" />
      <SnapshotAge />
      <Button onClick={onSearch}>
        <Search size={14} strokeWidth={1.5} aria-hidden="true" />
        <span className="sr-only">{t('palette.title')}</span>
        <span className="kbd max-xl:hidden">Ctrl K</span>
      </Button>
      {status?.demo === true && !isPast && isEditor && (
        <Button aria-label={t('ui.faults')} onClick={onFaults}>
          <Zap size={14} strokeWidth={1.5} aria-hidden="true" />
          <span className="max-xl:hidden">{t('ui.faults')}</span>
        </Button>
      )}
      <Button className="ghost wide" aria-label={t('ui.help')} title={t('ui.help')} onClick={onHelp}>
        <Keyboard size={16} strokeWidth={1.5} aria-hidden="true" />
      </Button>
      <span className="wide inline-flex gap-2.5">
        <ThemeButton />
        <LanguageButton />
        <AccountLink />
      </span>
      <LostBand />
    </header>
  );
};
