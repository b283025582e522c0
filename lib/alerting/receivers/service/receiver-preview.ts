import type { Integration } from '#lib/alerting/notify/route.ts';
import { refusal } from '#lib/model/refusal.ts';
import { SECRET } from '#lib/model/rights/secret.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ReceiverRequest } from '../receiver-type.ts';
import { receiverTypeOf } from '../registry.ts';
import { shownSettings } from '../secrets.ts';
import { SettingError } from '../writer.ts';
import { testMessage } from './receiver-test.ts';

/** What a receiver would get, and where it would be sent. */
export interface ReceiverPreview {
  readonly to: string;
  readonly content: string;
}

const MASK = encodeURIComponent(SECRET);

const maskedRequest = (
  kind: string,
  settings: Integration['settings'],
  { message, notice }: ReturnType<typeof testMessage>,
  at: Ms,
): ReceiverRequest => {
  const masked = Object.entries(shownSettings(kind, settings)).filter(([, text]) => text.includes(SECRET));
  // The user's own body for a webhook may have a token anywhere.
  const payload = settings.payload === undefined ? undefined : [SECRET];
  try {
    return receiverTypeOf(kind).request(
      { ...settings, ...Object.fromEntries(masked), payload },
      message,
      at,
      { notice },
    );
  } catch (cause) {
    throw cause instanceof SettingError ? refusal('bad-request', cause.message) : cause;
  }
};

/** The test message of an integration as it would be sent at a time, with secrets and signatures masked. */
export const previewOf = (
  receiver: Parameters<typeof testMessage>[0],
  { kind, settings }: Pick<Integration, 'kind' | 'settings'>,
  at: Ms,
  externalUrl: string,
): ReceiverPreview => {
  const test = testMessage(receiver, 'preview', at, externalUrl);
  const request = maskedRequest(kind, settings, test, at);
  if ('mail' in request) {
    const { from, to, subject, headers, text, html } = request.mail;
    const head = Object.entries({ From: from, To: to, Subject: subject, ...headers }).map((pair) =>
      pair.join(': '),
    );
    return { to, content: [head.join('\n'), text ?? html].join('\n\n') };
  }
  const { url, body } = { ...request, ...request.atSending?.(at, () => SECRET) };
  return {
    to: url.replaceAll(MASK, SECRET),
    content: JSON.stringify(body, null, 2).replaceAll(MASK, SECRET),
  };
};
