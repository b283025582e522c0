import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import { parseHostPort, toHostPort } from '#lib/model/targets/host-port.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import type { Ms } from '#lib/model/time.ts';

import type { WebhookPayload } from '../notify/payload.ts';
import { mailHtml } from './mail-html.ts';
import { PLAIN } from './markup.ts';
import { defineReceiverType, line, lineTemplate, template } from './receiver-type.ts';

const MAX_SUBJECT = 200;
const MAX_TEXT = 50_000;

/** Mail programs show replies to the same message as a thread, even if that message doesn't exist. */
const threadHeaders = (
  { externalURL, groupKey }: WebhookPayload,
  isDaily: boolean,
  at: Ms,
): Record<string, string> => {
  const day = isDaily ? new Date(at).toISOString().slice(0, 10) : '';
  const id = `<${hashParts([externalURL, groupKey, day])}@quorate>`;
  return { References: id, 'In-Reply-To': id };
};

/** Mail over SMTP, with the settings of Alertmanager's `email_configs` (RFC 5321, RFC 3207). */
export const email = defineReceiverType({
  kind: 'email',
  name: 'Email',
  settings: z.object({
    to: lineTemplate.min(1),
    from: lineTemplate.min(1),
    smarthost: line.refine(
      (text) => parseHostPort(text).ok,
      'isn’t an address. Example: smtp.example.com:587',
    ),
    hello: line.default('localhost'),
    auth_username: line.default(''),
    auth_password: z.string().max(1000).default(''), // it is sent in Base64, so it may have several lines
    auth_identity: line.default(''),
    auth_secret: line.default(''),
    require_tls: flag.default(true),
    force_implicit_tls: flag.optional(),
    threading: z
      .object({ enabled: flag.default(false), thread_by_date: z.enum(['daily', 'none']).default('daily') })
      .optional(),
    headers: z.record(z.string(), z.string()).default({}),
    html: template,
    text: template,
  }),
  fields: [
    {
      name: 'to',
      label: { en: 'To', zh: '收件人' },
      example: 'oncall@example.com',
      input: 'text',
    },
    {
      name: 'from',
      label: { en: 'From', zh: '发件人' },
      example: 'quorate@example.com',
      input: 'text',
    },
    {
      name: 'smarthost',
      label: { en: 'SMTP server', zh: 'SMTP 服务器' },
      example: 'smtp.example.com:587',
      input: 'host',
    },
    {
      name: 'auth_username',
      label: { en: 'User name', zh: '用户名' },
      example: 'quorate@example.com',
      input: 'text',
    },
    {
      name: 'auth_password',
      label: { en: 'Password', zh: '密码' },
      example: '0123456789abcdef',
      input: 'secret',
    },
  ],
  config: {
    key: 'email_configs',
    sendResolved: false,
    globals: {
      from: 'smtp_from',
      smarthost: 'smtp_smarthost',
      hello: 'smtp_hello',
      auth_username: 'smtp_auth_username',
      auth_password: 'smtp_auth_password',
      auth_identity: 'smtp_auth_identity',
      auth_secret: 'smtp_auth_secret',
      force_implicit_tls: 'smtp_force_implicit_tls',
      require_tls: 'smtp_require_tls',
    },
    withoutEffect: ['http_config'],
    secrets: ['auth_secret'],
    essential: ['to', 'from'],
  },
  request: (settings, { message, texts, write, at }) => {
    const { auth_username: name, auth_password: password, threading } = settings;
    const headers = Object.entries(settings.headers).map(
      ([key, text]) => [key, write(text)?.trim() ?? ''] as const,
    );
    const header = (wanted: string): string | undefined =>
      headers.find(([key]) => key.toLowerCase() === wanted)?.[1];
    const from = write.required('from', settings.from);
    const to = write.required('to', settings.to);
    const own = { text: write(settings.text), html: write.html(settings.html) };
    return {
      smarthost: toHostPort(settings.smarthost),
      hello: settings.hello,
      user:
        name === ''
          ? null
          : { name, password, secret: settings.auth_secret, identity: settings.auth_identity },
      requireTls: settings.require_tls,
      implicitTls: settings.force_implicit_tls,
      envelope: { from, to: [to, header('cc'), header('bcc')].filter(Boolean).join(', ') },
      mail: {
        from: header('from') || from,
        to: header('to') || to,
        subject: shorten(header('subject') || texts.title, MAX_SUBJECT),
        ...(own.text || own.html
          ? own
          : {
              text: [texts.title, ...texts.lines(MAX_TEXT, PLAIN)].join('\n\n'),
              html: mailHtml(texts, message.receiver),
            }),
        headers: {
          ...(threading?.enabled === true
            ? threadHeaders(message, threading.thread_by_date === 'daily', at)
            : {}),
          ...Object.fromEntries(headers.filter(([key]) => !/^(?:subject|from|to)$/i.test(key))),
        },
      },
    };
  },
});
