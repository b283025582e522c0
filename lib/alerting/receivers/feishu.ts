import { z } from 'zod';

import { byErrorCode } from './error-code.ts';
import { linkTarget } from './markup.ts';
import type { Markup } from './markup.ts';
import { defineReceiverType, httpUrl, line } from './receiver-type.ts';
import type { HttpRequest } from './receiver-type.ts';
import type { Link, Texts } from './text.ts';

/** A request may have 20 kB, and most characters have three bytes. */
const MAX_TEXT = 4000;

/** Stands before and after a link, and between its text and its address. */
const SEPARATOR = '\u0000';
const bare = (text: string): string => text.replaceAll(SEPARATOR, '');
const POST: Markup = { text: bare, link: (text, url) => ['', bare(text), bare(url), ''].join(SEPARATOR) };

/** A line in that markup as a paragraph. */
const paragraphOf = (written: string): readonly object[] =>
  written.split(SEPARATOR).flatMap((text, i, parts): object[] => {
    if (i % 3 === 1) return [{ tag: 'a', text, href: parts[i + 1] }];
    return i % 3 === 0 && text !== '' ? [{ tag: 'text', text }] : [];
  });

/** The Markdown of cards has HTML entities instead of backslashes. Unescaped, `<at id=all>` would mention everybody. */
const cardText = (text: string): string =>
  text.replace(/[&<>*_~`[\]()]/g, (character) => `&#${character.charCodeAt(0)};`);
const CARD: Markup = { text: cardText, link: (text, url) => `[${cardText(text)}](${linkTarget(url)})` };

const plainText = (content: string): object => ({ tag: 'plain_text', content });

const HEADERS = { critical: 'red', error: 'red', warning: 'orange', info: 'blue', over: 'green' };

/** Only cards can have buttons (Feishu documentation, "消息卡片"). */
const cardOf = (title: string, texts: Texts, { text, url }: Link): object => ({
  header: { title: plainText(title), template: HEADERS[texts.tone] },
  elements: [
    { tag: 'markdown', content: texts.lines(MAX_TEXT, CARD).join('\n') },
    { tag: 'action', actions: [{ tag: 'button', type: 'primary', text: plainText(text), url }] },
  ],
});

/** A group robot of Feishu or Lark, secured by a signature, a keyword or an address range (Feishu documentation, "自定义机器人使用指南"). */
export const feishu = defineReceiverType({
  kind: 'feishu',
  name: 'Feishu / Lark',
  settings: z.object({ url: httpUrl, secret: line.default('') }),
  fields: [
    {
      name: 'url',
      label: { en: 'Robot webhook URL', zh: '群机器人 webhook 地址' },
      example: 'https://open.feishu.cn/open-apis/bot/v2/hook/X',
      input: 'url',
    },
    {
      name: 'secret',
      label: { en: 'Secret, if the robot checks signatures', zh: '签名密钥（机器人启用加签时填写）' },
      example: '0123456789abcdef',
      input: 'secret',
    },
  ],
  config: { key: 'feishu_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  rateLimits: [
    { messages: 100, perMs: 60_000 },
    { messages: 5, perMs: 1000 },
  ],
  request: (settings, { texts }) => {
    const lines = texts.lines(MAX_TEXT, POST);
    const paragraphs = lines.map(paragraphOf);
    const title = `Quorate ${texts.title}`;
    const signed = (body: object): Pick<HttpRequest, 'body' | 'atSending'> => ({
      body,
      atSending: (at, hmac) => {
        if (settings.secret === '') return {};
        const timestamp = String(Math.floor(at / 1000));
        return { body: { timestamp, sign: hmac(`${timestamp}\n${settings.secret}`, ''), ...body } };
      },
    });
    return {
      url: settings.url,
      ...signed({ msg_type: 'post', content: { post: { zh_cn: { title, content: paragraphs } } } }),
      withButton: texts.button((link) =>
        signed({ msg_type: 'interactive', card: cardOf(title, texts, link) }),
      ),
      rejectionIn: byErrorCode(
        ['code', 'StatusCode'],
        {
          19001: 'check the webhook URL',
          19021: 'check the secret and the clock',
          19022: 'check the robot’s address range',
          19024: 'check the robot’s keyword',
        },
        [11232],
      ),
    };
  },
});
