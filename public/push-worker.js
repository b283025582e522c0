/** The service worker that shows the messages of Web Push receivers (`lib/alerting/receivers/web-push.ts`). */
// Addresses are relative to this file, which may be below a sub-path.

const SILENCE_MS = 3_600_000;

/** The page passes the texts of the buttons in the user's language. */
const texts = new URL(self.location.href).searchParams;
const ACTIONS = ['acknowledge', 'silence'].map((action) => ({ action, title: texts.get(action) ?? action }));

self.addEventListener('install', () => self.skipWaiting());

self.addEventListener('push', (event) => {
  const { title, text, tag, isFiring, page, receiver, token } = event.data.json();
  event.waitUntil(
    self.registration.showNotification(title, {
      body: text,
      icon: 'icon.svg',
      tag,
      renotify: isFiring,
      requireInteraction: token !== undefined,
      actions: token === undefined ? [] : ACTIONS,
      data: { page, receiver, token },
    }),
  );
});

/** @returns whether Quorate accepted it */
const respond = (action, { receiver, token }) =>
  fetch(`api/responses/${token}`, {
    method: 'POST',
    redirect: 'error',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({
      action,
      by: receiver,
      until: action === 'silence' ? new Date(Date.now() + SILENCE_MS).toISOString() : null,
    }),
  }).then(
    ({ status }) => status === 204, // the login page of a proxy is a success, too
    () => false,
  );

/** If a button fails, the page of the link says why. */
const follow = async ({ action, notification }) => {
  const { page = 'alerts', token } = notification.data;
  notification.close();
  if (action !== '' && (await respond(action, notification.data))) return;
  await self.clients.openWindow(token === undefined ? page : `respond/${token}`);
};

self.addEventListener('notificationclick', (event) => event.waitUntil(follow(event)));
