import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { getJson } from '#lib/view/client/http.ts';

type Settings = Readonly<Record<'endpoint' | 'p256dh' | 'auth', string>>;

/** @param buttons the texts of the buttons in notifications */
const subscribe = async (buttons: Readonly<Record<'acknowledge' | 'silence', string>>): Promise<Settings> => {
  const { publicKey } = await getJson(address('/api/receivers/push-key'));
  await navigator.serviceWorker.register(withBasePath(`/push-worker.js?${new URLSearchParams(buttons)}`), {
    scope: withBasePath('/'),
  });
  const { pushManager } = await navigator.serviceWorker.ready;
  const options = { userVisibleOnly: true, applicationServerKey: publicKey };
  const subscription = await pushManager.subscribe(options).catch(async (cause: unknown) => {
    // The browser is subscribed with another key, such as that of an earlier data folder.
    if (!(cause instanceof DOMException) || cause.name !== 'InvalidStateError') throw cause;
    await (await pushManager.getSubscription())?.unsubscribe();
    return pushManager.subscribe(options);
  });
  const { p256dh = '', auth = '' } = subscription.toJSON().keys ?? {};
  return { endpoint: subscription.endpoint, p256dh, auth };
};

/** Subscribes this browser to push messages, in place of the inputs of a receiver's settings. */
export const PushSubscription = ({
  endpoint,
  isMissing,
  onSubscribed,
}: {
  /** Of the current subscription; empty: there is none. */
  endpoint: string;
  /** Whether the user tried to go on without a subscription. */
  isMissing: boolean;
  onSubscribed: (settings: Settings) => void;
}) => {
  const t = useTranslations();
  const [error, setError] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const start = async (): Promise<void> => {
    if (!('PushManager' in window && 'serviceWorker' in navigator)) return setError(t('push.unsupported'));
    setError(null);
    if ((await Notification.requestPermission()) !== 'granted') return setError(t('push.denied'));
    setBusy(true);
    return subscribe({ acknowledge: t('push.acknowledge'), silence: t('push.silence') })
      .then(onSubscribed, (cause: unknown) => setError(t('push.failed', { error: messageOf(cause) })))
      .finally(() => setBusy(false));
  };
  return (
    <div className="grid justify-items-start gap-2">
      <p className="note" role="status">
        {endpoint === '' ? t('push.note') : t('push.subscribed', { host: new URL(endpoint).host })}
      </p>
      <Button disabled={isBusy} onClick={() => void start()}>
        {t('push.subscribe')}
      </Button>
      <Failure message={error ?? (isMissing && endpoint === '' ? t('push.missing') : null)} />
    </div>
  );
};
