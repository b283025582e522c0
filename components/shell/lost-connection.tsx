import { useState } from 'react';
import useSWR from 'swr';

import { useText, useTranslations } from '#components/translations.tsx';
import type { TextDto } from '#lib/http/schema.ts';
import { address } from '#lib/view/api.ts';
import { getJson, ProxyLoginError } from '#lib/view/client/http.ts';
import { toServerTime } from '#lib/view/client/server-clock.ts';

import { useInstant } from './instant.tsx';
import { useSnapshot } from './live.ts';
import { hasUnsaved } from './unsaved.ts';
import { StoppedProvider, useBrowserClock, useStoppedAt } from './use-now.ts';

/** Frames arrive every two seconds, even if nothing changes. */
const MAX_QUIET_MS = 5000;
/** The first frame holds every node, and competes with the rest of the page for the network. */
const MAX_CONNECTING_MS = 15_000;

/** When the last live frame arrived, if frames have stopped; otherwise null. Always null for past times. */
const useLostAt = (): number | null => {
  const clock = useBrowserClock();
  const { isPast } = useInstant();
  const { receivedAt } = useSnapshot();
  const isLive = !isPast && clock !== 0;
  const [liveSince, setLiveSince] = useState<number | null>(null);
  if (isLive !== (liveSince !== null)) setLiveSince(isLive ? clock : null);
  if (!isLive || liveSince === null) return null;
  if (receivedAt < liveSince && clock - liveSince <= MAX_CONNECTING_MS) return null;
  const lastAt = receivedAt === 0 ? performance.timeOrigin : receivedAt;
  return clock - lastAt > MAX_QUIET_MS ? toServerTime(lastAt) : null;
};

/** The message that Quorate itself has no network; null if it has one. */
export const useIsolated = (): TextDto | null => useSnapshot().status?.monitor.isolated ?? null;

/** Stops all ages on the page from counting when the connection is lost. */
export const Timed = ({ children }: { children: React.ReactNode }) => (
  <StoppedProvider value={useLostAt()}>{children}</StoppedProvider>
);

const Sentence = ({ text }: { text: TextDto }) => {
  const write = useText();
  return <>{write(text)}</>;
};

const RETRY_MS = 5000;

/**
 * Whether the frames have stopped because a proxy asks for a login. Only a request tells, and that also opens our own
 * login page if the session has ended.
 */
const useProxyLogin = (isLost: boolean): boolean => {
  const { receivedAt } = useSnapshot();
  const { error } = useSWR(isLost ? 'why-lost' : null, () => getJson(address('/api/status')), {
    refreshInterval: RETRY_MS,
    onErrorRetry: (_cause, _key, _config, retry) => void setTimeout(() => void retry(), RETRY_MS),
    // A reload leads through the proxy's login and back. A page that never had frames would reload for ever.
    onError: (cause) => {
      const isIdle = !document.hidden && document.querySelector('[role=dialog]') === null;
      if (cause instanceof ProxyLoginError && receivedAt !== 0 && isIdle && !hasUnsaved()) location.reload();
    },
  });
  return isLost && error instanceof ProxyLoginError;
};

/** A banner that the page shows an old state. It covers only the margin, so that the layout doesn't shift. */
export const LostBand = () => {
  const t = useTranslations();
  const lostAt = useStoppedAt();
  const isolated = useIsolated();
  const needsLogin = useProxyLogin(lostAt !== null);
  return (
    <div role="alert" className="absolute inset-x-0 top-full">
      {lostAt !== null && (
        <p className="lost-band" data-testid="connection-lost">
          {t('ui.connection-lost', { lostAt: new Date(lostAt).toISOString() })}{' '}
          {needsLogin && (
            <button type="button" className="underline" onClick={() => location.reload()}>
              {t('ui.proxy-login')}
            </button>
          )}
        </p>
      )}
      {lostAt === null && isolated !== null && (
        <p className="lost-band" data-testid="monitor-isolated">
          <Sentence text={isolated} />
        </p>
      )}
    </div>
  );
};
