import { SEND_TIMEOUT_MS } from '#lib/alerting/config/integrations.ts';
import type { NotifyConfig } from '#lib/alerting/config/notify.ts';
import { MatcherError, parseMatchers } from '#lib/alerting/notify/matcher.ts';
import type { Receiver, Route } from '#lib/alerting/notify/route.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Json } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import { MAX_REGEX_SIZE, regexSize } from '#lib/model/strings/regex.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version } from '#lib/storage/state/state-store.ts';

import { shownSettings, storedSecrets } from '../secrets.ts';

/** A notification receiver, as users define it in the UI. */
export interface ReceiverDraft {
  readonly name: string;
  /** Its type in `lib/alerting/receivers/registry.ts`. */
  readonly kind: string;
  readonly matchers: readonly string[];
  readonly groupBy: readonly string[];
  /**
   * Whether alerts of an incident are sent together. Absent (false) in receivers from before there were incidents.
   */
  readonly byIncident?: boolean;
  readonly groupWaitMs: Ms;
  readonly groupIntervalMs: Ms;
  readonly repeatIntervalMs: Ms;
  /** Only alerts that nobody acknowledged within this time are sent. Absent (0) in earlier receivers. */
  readonly escalateAfterMs?: Ms;
  readonly sendResolved: boolean;
  /** Of its messages. Absent (English) in earlier receivers. */
  readonly language?: Lang;
  /** The settings of its type, such as `url`. */
  readonly [setting: string]: Json;
}

const ALL_LABELS = '...';
/**
 * Alerts in a message. Nobody reads more, and thousands for each of a hundred receivers would fill memory and disk.
 * Messages say how many alerts were left out.
 */
const MAX_ALERTS = 500;

export const uiReceiverId = (id: string): string => `channel:${id}`;

const matchersOf = (texts: readonly string[]) => texts.flatMap((text) => parseMatchers(text));

/** @throws if a matcher is invalid, or if all of them together are too large */
export const checkReceiver = (draft: ReceiverDraft): void => {
  const size = draft.matchers.reduce((sum, text) => sum + text.length + regexSize(text), 0);
  if (size > MAX_REGEX_SIZE) throw refusal('bad-matcher', 'the matchers are too large; shorten them');
  try {
    matchersOf(draft.matchers);
  } catch (cause) {
    if (cause instanceof MatcherError) throw refusal('bad-matcher', cause.message);
    throw cause;
  }
};

/** The receiver with masked secrets, so that it can be sent to other threads. */
export const shownReceiver = (draft: ReceiverDraft): ReceiverDraft => ({
  ...draft,
  ...shownSettings(draft.kind, draft),
});

/**
 * Replaces the masked secrets of a draft with the stored ones.
 * @param stored the receiver that the draft replaces; null: it is new
 * @throws if a secret would be sent to another host
 */
export const withStoredSecrets = (draft: ReceiverDraft, stored: ReceiverDraft | null): ReceiverDraft => ({
  ...draft,
  ...storedSecrets(draft.kind, draft, stored?.kind === draft.kind ? stored : null),
});

export const receiverOf = (id: string, draft: ReceiverDraft): Receiver => ({
  id: uiReceiverId(id),
  name: draft.name,
  lang: draft.language ?? 'en',
  integrations: [
    {
      kind: draft.kind,
      settings: draft,
      sendResolved: draft.sendResolved,
      maxAlerts: MAX_ALERTS,
      authorization: null,
      timeoutMs: SEND_TIMEOUT_MS,
    },
  ],
});

const receiverRoute = (id: string, draft: ReceiverDraft): Route => ({
  receiver: uiReceiverId(id),
  matchers: matchersOf(draft.matchers),
  groupBy: draft.groupBy.includes(ALL_LABELS) ? null : draft.groupBy,
  byIncident: draft.byIncident ?? false,
  groupWaitMs: draft.groupWaitMs,
  groupIntervalMs: draft.groupIntervalMs,
  repeatIntervalMs: draft.repeatIntervalMs,
  ...((draft.escalateAfterMs ?? 0) === 0 ? {} : { escalateAfterMs: draft.escalateAfterMs }),
  source: 'ui',
  continue: true,
  routes: [],
});

/** The root of a UI receiver's tree. It has no receiver itself. */
const ROOT: Route = {
  receiver: '',
  matchers: [],
  groupBy: [],
  groupWaitMs: 0,
  groupIntervalMs: 1000,
  repeatIntervalMs: 1000,
  continue: false,
  routes: [],
};

/**
 * Combines the routing tree of the configuration file with a tree for each UI receiver. These see all alerts,
 * regardless of the file's tree.
 */
export const routing = (
  file: NotifyConfig | null,
  own: readonly Version<ReceiverDraft>[],
): { readonly routes: readonly Route[]; readonly receivers: ReadonlyMap<string, Receiver> } => {
  const trees = own.map(({ id, draft }): Route => ({ ...ROOT, routes: [receiverRoute(id, draft)] }));
  const receivers = [...(file?.receivers ?? []), ...own.map(({ id, draft }) => receiverOf(id, draft))];
  return {
    routes: file === null ? trees : [file.route, ...trees],
    receivers: new Map(receivers.map((receiver) => [receiver.id, receiver])),
  };
};
