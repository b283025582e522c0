import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';

import type { AlertsConfig } from '#lib/alerting/config/config.ts';
import { ROUTE_LIST_ID, uiReceiverId } from '#lib/alerting/notify/route-list.ts';
import type { ListedRoute } from '#lib/alerting/notify/route-list.ts';
import type { Integration, Receiver } from '#lib/alerting/notify/route.ts';
import type { NotificationSender } from '#lib/alerting/notify/service/notification-sender.ts';
import type { Notifications } from '#lib/alerting/notify/service/notifications.ts';
import type { Routing } from '#lib/alerting/notify/service/outbox-row.ts';
import type { Repositories } from '#lib/alerting/service/repositories.ts';
import type { AlertContent, ReceiversService, ReceiverTested } from '#lib/alerting/service/services.ts';
import type { HistoryReads } from '#lib/events/service/history.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { Version } from '#lib/storage/state/state-store.ts';
import { linkTo } from '#lib/alerting/link.ts';
import { createTrash, nameTaken } from '#lib/storage/trash.ts';

import { storeFileReceivers } from './file-receiver-versions.ts';
import { fileReceivers, silentRoutes } from './file-receivers.ts';
import { receiversAt } from './past-receivers.ts';
import type { PushKeys } from './push-keys.ts';
import { previewOf } from './receiver-preview.ts';
import { testIntegration } from './receiver-test.ts';
import { receiverOf, routing, shownReceiver, withStoredSecrets } from './receivers.ts';
import type { Destination, ReceiverDraft } from './receivers.ts';
import { checkRoute, currentRoutes, newRouteId } from './routes.ts';
import { placedRoutes, routesAfter, withFirstRoute, withoutRoute, withRoutesBack } from './stored-routes.ts';
import type { PlacedRoute } from './stored-routes.ts';
import { checkIntegration } from './ui-integration.ts';

/** The receivers of notifications, from the UI and from the configuration file. */
export interface ReceiverService {
  readonly service: ReceiversService;
  /** Where alerts go with the current configuration. */
  routing(): Pick<Routing, 'routes' | 'receivers'>;
  /** Records changes of the receivers in the configuration file. */
  followFile(): Promise<void>;
  /** Releases up to 0.5.0 kept the secrets of a deleted receiver in its stored versions. This erases them. */
  maskDeleted(): Promise<void>;
}

export interface ReceiverServiceOptions {
  readonly clock: Clock;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly pushKeys: PushKeys;
  readonly config: () => AlertsConfig;
  readonly externalUrl: () => string;
  readonly history: () => HistoryReads;
  readonly repositories: Pick<Repositories, 'receivers' | 'fileReceivers' | 'routeLists'>;
  readonly notifications: Pick<Notifications, 'receiverState'>;
  /** Called after a receiver was edited in the UI. */
  readonly onChange: () => void;
}

const editEvent = (
  change: 'created' | 'edited' | 'deleted' | 'restored',
  name: string,
  id: string,
): EventDraft => ({
  kind: 'receiver.changed',
  severity: 'info',
  cluster: null,
  node: null,
  title: message(`receiver.${change}`, { name }),
  detail: { id, name, change },
});

const masked = (version: Version<Destination>): Version<Destination> => ({
  ...version,
  draft: shownReceiver(version.draft),
});

/** Receivers from the UI. Every alert goes through the routing tree of each of them. */
const MAX_RECEIVERS = 100;

export const createReceiverService = (options: ReceiverServiceOptions): ReceiverService => {
  const { clock, log, sender, config, notifications } = options;
  const { receivers: versions, fileReceivers: fileVersions, routeLists } = options.repositories;
  const routes = () => currentRoutes(options.repositories);
  const currentRouting = () => routing(config().notify, versions.all(), routes());

  /** The version of the routes to store with an edit, if they change or are still inside the receivers of an earlier release. */
  const routeListWith = (next: readonly ListedRoute[], actor: string | null, at: Ms) => {
    if (isDeepStrictEqual(next, routeLists.get(ROUTE_LIST_ID)?.draft.routes)) return [];
    const edit = { id: ROUTE_LIST_ID, change: 'edited', expected: null, actor } as const;
    return [routeLists.next({ ...edit, draft: { routes: next } }, at)];
  };
  const trash = createTrash<{ draft: Destination; routes: PlacedRoute[]; at: Ms }>(
    'receiver',
    (id) => versions.get(id) !== undefined,
  );
  const findOwn = (id: string): Version<Destination> => {
    const found = versions.get(id);
    if (found !== undefined) return found;
    throw id.startsWith('file:')
      ? refusal('read-only', 'this receiver is defined in the configuration file; change it there and reload')
      : refusal('not-found', `no receiver has the id "${id}"`);
  };
  const storedVersions = async (id: string): Promise<Version<Destination>[]> =>
    (await options.history().versions('receivers', id)) as Version<Destination>[]; // written by this service
  const checkRoom = (): void => {
    if (versions.all().length >= MAX_RECEIVERS)
      throw refusal(
        'bad-request',
        `there are ${MAX_RECEIVERS} receivers already; delete one first, or define receivers in alertmanager.yml`,
      );
  };

  /** Finds a receiver from the UI or the configuration file, and its integration. */
  const storedIntegration = (id: string): readonly [Receiver, Integration | undefined] => {
    const { notify } = config();
    const own = versions.get(id);
    const inFile = fileReceivers(notify).find((receiver) => receiver.id === id);
    const receiver =
      own !== undefined
        ? receiverOf(id, own.draft)
        : notify?.receivers.find(({ id }) => id === inFile?.receiver);
    if (receiver === undefined) throw refusal('not-found', `no receiver has the id "${id}"`);
    return [receiver, receiver.integrations[inFile?.webhook ?? 0]];
  };

  const test = async (
    [receiver, integration]: readonly [Receiver, Integration | undefined],
    actor: string,
    alert?: AlertContent,
  ): Promise<ReceiverTested> => {
    if (integration === undefined) throw refusal('not-found', 'the receiver has no address');
    const around = { clock, log, sender, externalUrl: options.externalUrl() };
    return testIntegration(receiver, integration, around, actor, alert);
  };
  const testDraft = async (
    draft: ReceiverDraft,
    stored: Destination | null,
    actor: string,
  ): Promise<ReceiverTested> => {
    checkRoute(draft);
    const whole = withStoredSecrets(draft, stored);
    checkIntegration(whole);
    const receiver = receiverOf('', whole);
    return test([receiver, receiver.integrations[0]], actor);
  };

  return {
    service: {
      list: () => [
        ...versions.all().map(({ id, version, draft }) => ({
          id,
          source: 'ui' as const,
          version,
          draft: shownReceiver(withFirstRoute(id, draft, routes())),
          ...notifications.receiverState(uiReceiverId(id), 0),
        })),
        ...fileReceivers(config().notify).map(({ receiver, webhook, ...view }) => ({
          ...view,
          ...notifications.receiverState(receiver, webhook),
        })),
      ],
      coverage: () => ({
        silentRoutes: silentRoutes(config().notify),
        forwardsAlerts: config().alerting.alertmanagers.length > 0,
        hasLinks: linkTo(options.externalUrl()) !== '',
      }),
      listAt: async (at) => {
        await log.settle(at);
        return receiversAt(at, options.history());
      },
      edit: async (edit) => {
        checkRoute(edit.draft);
        if (edit.id === null) checkRoom();
        else findOwn(edit.id);
        const id = edit.id ?? `ch-${randomUUID().slice(0, 8)}`;
        await log.edit((at, event) => {
          const draft = withStoredSecrets(withoutRoute(edit.draft), versions.get(id)?.draft ?? null);
          checkIntegration(draft);
          const next = versions.next({ ...edit, id, draft }, at);
          const list = routeListWith(routesAfter(routes(), id, edit.draft, newRouteId()), edit.actor, at);
          const logged = event(editEvent(edit.change, edit.draft.name, id), edit.actor);
          return {
            change: { receivers: [next], routeLists: list, events: [logged] },
            result: undefined,
          };
        });
        options.onChange();
        return id;
      },
      remove: async (id, asked) => {
        findOwn(id);
        const stored = await storedVersions(id);
        await log.edit((at, event) => {
          const newest = findOwn(id);
          const draft = withoutRoute(newest.draft);
          const next = versions.next({ ...asked, id, change: 'deleted', draft: shownReceiver(draft) }, at);
          trash.put(id, { at, draft, routes: placedRoutes(routes(), ({ receiver }) => receiver === id) });
          const change = {
            receivers: [next],
            maskedReceivers: [...stored, newest].map(masked),
            routeLists: routeListWith(routes(), asked.actor, at),
            events: [event(editEvent('deleted', draft.name, id), asked.actor)],
          };
          return { change, result: undefined };
        });
        options.onChange();
      },
      restore: async (id, actor) => {
        const name = await log.edit((at, event) => {
          const { at: removedAt, draft, routes: own } = trash.find(id);
          checkRoom();
          // Rules name a receiver by its name, and would notify both.
          const namesakes = versions.all().filter((other) => other.draft.name === draft.name);
          if (namesakes.some((other) => other.at > removedAt)) throw nameTaken('receiver', draft.name);
          const change = {
            receivers: [versions.next({ id, change: 'restored', draft, expected: null, actor }, at)],
            routeLists: routeListWith(withRoutesBack(routes(), own), actor, at),
            events: [event(editEvent('restored', draft.name, id), actor)],
          };
          return { change, result: draft.name };
        });
        options.onChange();
        return name;
      },
      test: async (id, draft, actor) =>
        draft === null
          ? test(storedIntegration(id), actor)
          : testDraft(draft, versions.get(id)?.draft ?? null, actor),
      testNew: (draft, actor) => testDraft(draft, null, actor),
      testWith: async (name, alert, actor) => {
        const named = [...currentRouting().receivers.values()].filter((each) => each.name === name);
        const tested = await Promise.all(
          named.flatMap((each) =>
            each.integrations.map((integration) => test([each, integration], actor, alert)),
          ),
        );
        const outcome = tested.find(({ error }) => error !== null) ?? tested[0];
        if (outcome === undefined)
          throw refusal('not-found', `no receiver that sends something is named "${name}"`);
        return outcome;
      },
      preview: (id) => {
        const [receiver, integration] = storedIntegration(id);
        if (integration === undefined) throw refusal('not-found', 'the receiver has no address');
        return previewOf(receiver, integration, clock.wall(), options.externalUrl());
      },
      pushKey: options.pushKeys.publicKey,
    },
    routing: currentRouting,
    followFile: () => storeFileReceivers(config().notify, fileVersions, log),
    maskDeleted: async () => {
      const latest = await options.history().latest('receivers');
      const deleted = latest.filter(({ id, change }) => change === 'deleted' && !id.startsWith('file:'));
      const stored = await Array.fromAsync(deleted, ({ id }) => storedVersions(id));
      const maskedReceivers = stored
        .flat()
        .filter((each) => !isDeepStrictEqual(each, masked(each)))
        .map(masked);
      if (maskedReceivers.length > 0)
        await log.edit(() => ({ change: { maskedReceivers }, result: undefined }));
    },
  };
};
