import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { byErrorCode } from './error-code.ts';
import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl } from './receiver-type.ts';

/** A message may have 4096 bytes, and most characters have three. */
const MAX_TEXT = 1200;
const MAX_TITLE = 150;

/** A group robot of WeCom (WeCom documentation, "群机器人配置说明"). */
export const wecom = defineReceiverType({
  kind: 'wecom',
  name: 'WeCom',
  settings: z.object({ url: httpUrl }),
  fields: [
    {
      name: 'url',
      label: { en: 'Robot webhook URL', zh: '群机器人 webhook 地址' },
      example: 'https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=X',
      input: 'url',
    },
  ],
  config: { key: 'wecom_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  rateLimits: [{ messages: 20, perMs: 60_000 }],
  request: (settings, { texts }) => ({
    url: settings.url,
    body: {
      msgtype: 'markdown',
      markdown: {
        content: [`**${shorten(texts.title, MAX_TITLE)}**`, ...texts.lines(MAX_TEXT, MARKDOWN)].join('\n'),
      },
    },
    rejectionIn: byErrorCode(['errcode'], { 93000: 'check the webhook URL' }, [-1, 45009, 45033]),
  }),
});
