import { z } from 'zod';

import { byErrorCode } from './error-code.ts';
import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl, line } from './receiver-type.ts';
import type { Texts } from './text.ts';

const MAX_TEXT = 5000;

const contentOf = (texts: Texts): object => ({
  title: texts.title,
  // A robot may require a keyword, and `Quorate` is a natural one.
  text: [`**Quorate ${texts.title}**`, ...texts.lines(MAX_TEXT, MARKDOWN).map((text) => `- ${text}`)].join(
    '\n',
  ),
});

/** A group robot of DingTalk, secured by a signature, a keyword or an address range (DingTalk documentation, "自定义机器人接入"). */
export const dingtalk = defineReceiverType({
  kind: 'dingtalk',
  name: 'DingTalk',
  settings: z.object({ url: httpUrl, secret: line.default('') }),
  fields: [
    {
      name: 'url',
      label: { en: 'Robot webhook URL', zh: '群机器人 webhook 地址' },
      example: 'https://oapi.dingtalk.com/robot/send?access_token=X',
      input: 'url',
    },
    {
      name: 'secret',
      label: { en: 'Secret, if the robot checks signatures', zh: '签名密钥（机器人启用加签时填写）' },
      example: 'SEC0123456789abcdef',
      input: 'secret',
    },
  ],
  config: { key: 'dingtalk_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  rateLimits: [{ messages: 20, perMs: 60_000 }],
  request: (settings, { texts }) => ({
    url: settings.url,
    ...(settings.secret === ''
      ? {}
      : {
          atSending: (at, hmac) => {
            const url = new URL(settings.url);
            url.searchParams.set('timestamp', String(at));
            url.searchParams.set('sign', hmac(settings.secret, `${at}\n${settings.secret}`));
            return { url: url.href };
          },
        }),
    body: { msgtype: 'markdown', markdown: contentOf(texts) },
    withButton: texts.button(({ text: title, url: actionURL }) => ({
      body: {
        msgtype: 'actionCard',
        actionCard: { ...contentOf(texts), btns: [{ title, actionURL }] },
      },
    })),
    rejectionIn: byErrorCode(
      ['errcode'],
      {
        300001: 'check the webhook URL',
        300005: 'check the webhook URL',
        310000: 'check the robot’s keyword, secret and address range',
      },
      [-1, 130101, 410100, 660026],
    ),
  }),
});
