import { text } from 'node:stream/consumers';

import { z } from 'zod';

import { serve } from '#lib/engine/testdata/servers.ts';

import type { Stream } from './streams.ts';
import { slotOf } from './timing.ts';

const labels = z.record(z.string(), z.string());

/** Keeps fields that it doesn't name, so that they are compared, too. */
const WebhookSchema = z.looseObject({
  receiver: z.string(),
  groupLabels: labels,
  commonLabels: labels,
  alerts: z.array(z.looseObject({ status: z.string(), labels, startsAt: z.string(), endsAt: z.string() })),
});
export type Webhook = z.infer<typeof WebhookSchema>;

/** Only what templates write. */
const SlackSchema = z.object({
  channel: z.string(),
  username: z.string(),
  attachments: z.array(
    z.object({ title: z.string(), pretext: z.string().optional(), text: z.string(), color: z.string() }),
  ),
});

export type Message = { readonly at: number } & (
  | { readonly webhook: Webhook }
  | { readonly slack: z.infer<typeof SlackSchema> }
);

/** Receives the messages of one program, and sorts them by stream. */
export const startInbox = async () => {
  const messages = new Map<string, Message[]>();
  const server = await serve((request, response) => {
    void text(request).then((body) => {
      const [at, json]: [number, unknown] = [Date.now(), JSON.parse(body)];
      const message =
        request.url === '/slack'
          ? { at, slack: SlackSchema.parse(json) }
          : { at, webhook: WebhookSchema.parse(json) };
      const stream = 'slack' in message ? message.slack.channel : (message.webhook.commonLabels.stream ?? '');
      messages.set(stream, [...(messages.get(stream) ?? []), message]);
      response.end('ok');
    });
  });
  return { url: `http://${server.address}`, stop: server.stop, messages };
};

/** JSON with sorted keys. */
export const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );

/**
 * The messages of a stream as texts that can be compared: the slot in which each arrived, and all of its content. Times
 * that the stream posted are kept to the millisecond; those that the program took from its clock become their slot.
 */
export const transcriptOf = (messages: readonly Message[], { slots }: Stream, origin: number): string[] => {
  const posted = new Set(
    slots.flatMap(({ posts }) => posts.flatMap(({ startsMs, endsMs }) => [startsMs, endsMs])),
  );
  const timeOf = (written: string): string => {
    const at = Date.parse(written);
    if (at < 0) return written;
    return posted.has(at - origin) ? `${at - origin} ms` : `in slot ${slotOf(at, origin)}`;
  };
  const contentOf = (message: Message): object => {
    if ('slack' in message) return message.slack;
    const { acknowledgeURL: _onlyOurs, alerts, ...others } = message.webhook;
    return {
      ...others,
      alerts: alerts.map((alert) => ({
        ...alert,
        startsAt: timeOf(alert.startsAt),
        endsAt: timeOf(alert.endsAt),
      })),
    };
  };
  return messages
    .map((message) => `slot ${slotOf(message.at, origin)} ${canonical(contentOf(message))}`)
    .toSorted();
};
