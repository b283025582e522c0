import type { LastDelivery } from '#lib/alerting/notify/service/delivery-statuses.ts';
import { integrationOf } from '#lib/alerting/notify/service/attempts.ts';
import type { ReceiverView } from '#lib/alerting/service/services.ts';
import { isVariant } from '#lib/model/event-variant.ts';
import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';

import type { FileReceiverDraft } from './file-receiver-versions.ts';
import { shownReceiver, uiReceiverId } from './receivers.ts';
import type { ReceiverDraft } from './receivers.ts';

type Kept = ReceiverDraft | FileReceiverDraft;

const isFromFile = (draft: Kept): draft is FileReceiverDraft => 'receiver' in draft;

const PAGE_EVENTS = 500;
/** A receiver without an attempt in this many pages of the log counts as never notified. */
const MAX_PAGES = 20;

/** The delivery that a `notification.sent` or `notification.failed` event records. */
export const deliveryOf = ({ at, kind, title, detail }: Event): LastDelivery => ({
  state:
    kind === 'notification.sent' ? 'sent' : isVariant({ title, detail }, 'given-up') ? 'failed' : 'waiting',
  receiver: String(detail.receiver),
  at,
  error: typeof detail.error === 'string' ? detail.error : null,
});

/** The newest attempt of each integration up to a timestamp, from the event log. Test messages don't count. */
const lastDelivery = async (
  reader: Pick<StateReader, 'readEvents'>,
  lanes: ReadonlySet<string>,
  at: Ms,
): Promise<ReadonlyMap<string, LastDelivery>> => {
  const found = new Map<string, LastDelivery>();
  const filter = {
    from: null,
    to: at,
    kinds: ['notification.sent', 'notification.failed'],
    cluster: null,
    node: null,
  };
  let cursor: string | null = null;
  for (let page = 0; page < MAX_PAGES && found.size < lanes.size; page += 1) {
    const { events, next } = await reader.readEvents(filter, PAGE_EVENTS, cursor);
    for (const event of events) {
      const { lane } = event.detail;
      if (typeof lane === 'string' && lanes.has(lane) && !found.has(lane)) found.set(lane, deliveryOf(event));
    }
    if (next === null) break;
    cursor = next;
  }
  return found;
};

/** The receivers in effect at a past time, each with its last attempt and its number of waiting messages. */
export const receiversAt = async (
  at: Ms,
  reader: Pick<StateReader, 'latest' | 'waitingAt' | 'readEvents'>,
): Promise<ReceiverView[]> => {
  const [versions, waiting] = await Promise.all([reader.latest('receivers', at), reader.waitingAt(at)]);
  const existing = versions
    .filter(({ change }) => change !== 'deleted')
    .map(({ id, version, draft: json }) => {
      const draft = json as unknown as Kept; // written by `editReceiver` or `storeFileReceivers`
      return isFromFile(draft)
        ? { id, version, draft, source: 'file' as const, lane: integrationOf(draft.receiver, draft.webhook) }
        : { id, version, draft, source: 'ui' as const, lane: integrationOf(uiReceiverId(id), 0) };
    });
  const counts = new Map(
    waiting.map(({ receiver, webhook, count }) => [integrationOf(receiver, webhook), count] as const),
  );
  const deliveries = await lastDelivery(reader, new Set(existing.map(({ lane }) => lane)), at);
  return existing.map(({ lane, draft, ...receiver }) => ({
    ...receiver,
    draft: shownReceiver(draft),
    waiting: counts.get(lane) ?? 0,
    last: deliveries.get(lane) ?? null,
  }));
};
