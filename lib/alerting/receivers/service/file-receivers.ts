import type { NotifyConfig } from '#lib/alerting/config/notify.ts';
import type { Route } from '#lib/alerting/notify/route.ts';
import type { ReceiverView } from '#lib/alerting/service/services.ts';
import { matcherText } from '#lib/model/series/matcher-text.ts';

import { shownSettings } from '../secrets.ts';

/** The first route to a receiver, with the matchers of all routes on its path. */
const routeTo = (route: Route, receiver: string): Route | null => {
  if (route.receiver === receiver) return route;
  for (const child of route.routes) {
    const found = routeTo(child, receiver);
    if (found !== null) return { ...found, matchers: [...route.matchers, ...found.matchers] };
  }
  return null;
};

/** An integration from the configuration file, shown as a receiver. Its index is called `webhook` in databases. */
export interface FileReceiver extends Omit<ReceiverView, 'waiting' | 'last'> {
  readonly receiver: string;
  readonly webhook: number;
}

/** The integrations of the configuration file as receivers. Users can view and test them, but not edit them. */
export const fileReceivers = (notify: NotifyConfig | null): FileReceiver[] => {
  if (notify === null) return [];
  return notify.receivers.flatMap((receiver) =>
    receiver.integrations.map(({ kind, settings, sendResolved }, webhook) => {
      const route = routeTo(notify.route, receiver.id) ?? notify.route;
      return {
        id: receiver.integrations.length === 1 ? receiver.id : `${receiver.id}/${webhook}`,
        source: 'file',
        version: 1,
        receiver: receiver.id,
        webhook,
        draft: {
          name: receiver.name,
          kind,
          ...shownSettings(kind, settings),
          matchers: route.matchers.map(matcherText),
          groupBy: route.groupBy ?? ['...'],
          groupWaitMs: route.groupWaitMs,
          groupIntervalMs: route.groupIntervalMs,
          repeatIntervalMs: route.repeatIntervalMs,
          ...(route.escalateAfterMs === undefined ? {} : { escalateAfterMs: route.escalateAfterMs }),
          sendResolved,
          ...(receiver.lang && { language: receiver.lang }),
        },
      };
    }),
  );
};

/** A route of the configuration file whose receiver sends nothing. */
export interface SilentRoute {
  readonly receiver: string;
  /** Those of all routes on its path. */
  readonly matchers: string[];
  /** The lists whose entries can't be used. None: the receiver is meant to be empty. */
  readonly leftOut: string[];
}

export const silentRoutes = (notify: NotifyConfig | null): SilentRoute[] => {
  const within = (route: Route, inherited: readonly string[]): SilentRoute[] => {
    const matchers = [...inherited, ...route.matchers.map(matcherText)];
    const receiver = notify?.receivers.find(({ id }) => id === route.receiver);
    const below = route.routes.flatMap((child) => within(child, matchers));
    return receiver?.integrations.length === 0
      ? [{ receiver: receiver.name, matchers, leftOut: [...(receiver.leftOut ?? [])] }, ...below]
      : below;
  };
  return notify === null ? [] : within(notify.route, []);
};
