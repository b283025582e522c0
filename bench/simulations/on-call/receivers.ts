import { MockAgent } from 'undici';
import type { Agent, Dispatcher } from 'undici';
import { z } from 'zod';

import type { ReceiverDraft } from '#lib/alerting/receivers/service/receivers.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Message } from './judge.ts';

const ORIGIN = 'http://receivers.invalid';

/** What the form of a new receiver proposes. */
const FORM = {
  matchers: [],
  groupBy: ['alertname'],
  byIncident: true,
  groupWaitMs: 5000,
  groupIntervalMs: 300_000,
  repeatIntervalMs: 14_400_000,
  escalateAfterMs: 0,
  sendResolved: true,
  language: 'en',
} as const;

export const RECEIVERS = [
  { ...FORM, name: 'PagerDuty', kind: 'pagerduty', routing_key: 'key', url: `${ORIGIN}/v2/enqueue` },
  { ...FORM, name: 'Slack', kind: 'slack', api_url: `${ORIGIN}/slack` },
] as const satisfies readonly ReceiverDraft[];

const pagerEvent = z.object({
  event_action: z.enum(['trigger', 'resolve']),
  dedup_key: z.string(),
  payload: z.object({
    summary: z.string(),
    severity: z.string(),
    custom_details: z.object({ alerts: z.array(z.string()) }),
  }),
});
const post = z.object({
  attachments: z.tuple([z.object({ color: z.string(), title: z.string(), text: z.string() })]),
});

/** With the names that 0.5.0 uses. */
const COLORS: Readonly<Record<string, Message['kind']>> = {
  '#d92d20': 'ring',
  danger: 'ring',
  '#16a34a': 'end',
  good: 'end',
};

/**
 * Stands in for the network of the product's sender, and reads its requests as a person would get them. In Slack, a red
 * post rings and a green one is an end. In PagerDuty, a `critical` or `error` event rings unless its key has rung and
 * is still open, and the end is the event that resolves this key.
 */
export const recordRequests = (now: () => Ms) => {
  const messages: Record<(typeof RECEIVERS)[number]['name'], Message[]> = { PagerDuty: [], Slack: [] };
  const agent = new MockAgent();
  agent.disableNetConnect();
  const serve = (path: string, read: (body: unknown) => void): void =>
    void agent
      .get(ORIGIN)
      .intercept({ path, method: 'POST' })
      .reply(200, ({ body }) => {
        read(JSON.parse(String(body)));
        return 'ok';
      })
      .persist();

  /** The text of each open key that has rung. */
  const open = new Map<string, string>();
  serve('/v2/enqueue', (body) => {
    const { event_action: action, dedup_key: key, payload } = pagerEvent.parse(body);
    const [rung, text] = [open.get(key), [payload.summary, ...payload.custom_details.alerts].join('\n')];
    let kind: Message['kind'] = 'other';
    if (action === 'resolve' && open.delete(key)) kind = 'end';
    else if (action === 'trigger' && rung === undefined && ['critical', 'error'].includes(payload.severity)) {
      open.set(key, text);
      kind = 'ring';
    }
    messages.PagerDuty.push({ at: now(), kind, text });
  });
  serve('/slack', (body) => {
    const [{ color, title, text }] = post.parse(body).attachments;
    messages.Slack.push({ at: now(), kind: COLORS[color] ?? 'other', text: `${title}\n${text}` });
  });
  return { agent: agent as Dispatcher as Agent, messages };
};

export type Received = ReturnType<typeof recordRequests>['messages'];
