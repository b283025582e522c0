import { localeOf } from '#lib/messages/lang.ts';
import { message as phrase } from '#lib/messages/message.ts';
import { toMarkup as escaped } from '#lib/model/strings/markup.ts';

import type { Topic } from '../notice/topic.ts';
import { isWebAddress, toneOf } from './text.ts';
import type { Link, Texts, Tone } from './text.ts';

/** The default HTML of a mail. Mail programs drop style sheets and most of CSS, so it has tables and inline styles. */

/** The colors of the pages. */
const INK = '#0b1220';
const INK_2 = '#434d5c';
const INK_3 = '#626c7a';
const LINE = '#e6e9ee';
const TONES: Readonly<Record<Tone, string>> = {
  critical: '#95030b',
  error: '#95030b',
  warning: '#a8650a',
  info: '#17649f',
  over: '#15703a',
};
const FONT = `Inter,-apple-system,'Segoe UI',Roboto,'PingFang SC','Microsoft YaHei',sans-serif`;

const table = (rows: string, style = ''): string =>
  `<table role="presentation" width="100%" cellpadding="0" cellspacing="0" style="${style}">${rows}</table>`;

/** The labels of lines end in a colon. */
const bare = (label: string): string => escaped(label.replace(/[:\uff1a] ?$/, ''));

const stateOf = ({ isOver, severity }: Topic, { say }: Texts): string =>
  bare(say(isOver ? phrase('notice.over') : phrase('notice.headline', { severity })));

const row = (label: string, content: string, color = INK_3): string =>
  `<tr><td valign="top" width="84" style="padding:10px 12px 10px 0;border-top:1px solid ${LINE};color:${color};font-size:13px;line-height:22px;white-space:nowrap">${label}</td>` +
  `<td style="padding:10px 0;border-top:1px solid ${LINE};color:${INK}">${content}</td></tr>`;

const button = ({ text, url }: Link, index: number): string =>
  `<a href="${escaped(url)}" style="display:inline-block;margin:8px 8px 0 0;padding:7px 14px;border:1px solid ${index === 0 ? INK : '#838d9b'};border-radius:6px;` +
  `background:${index === 0 ? INK : '#ffffff'};color:${index === 0 ? '#ffffff' : INK};font-size:14px;font-weight:500;text-decoration:none">${escaped(text)}</a>`;

const otherRow = (topic: Topic, texts: Texts): string => {
  const { title, url, details, cause = '', next = '' } = topic;
  const name = isWebAddress(url)
    ? `<a href="${escaped(url)}" style="color:${INK}">${escaped(title)}</a>`
    : escaped(title);
  const rest = escaped([...details, cause, next].join(' ').trim());
  return row(
    stateOf(topic, texts),
    `${name}<div style="color:${INK_2};font-size:13px">${rest}</div>`,
    TONES[toneOf(topic)],
  );
};

export const mailHtml = (texts: Texts, receiver: string): string => {
  const { notice, tone, links, say } = texts;
  const [lead, ...others] = notice.topics;
  if (lead === undefined) return '';
  const labelled = [
    ['notice.cause', lead.cause],
    ['notice.next', lead.next],
  ] as const;
  const rows = labelled.flatMap(([code, text]) =>
    text === undefined ? [] : row(bare(say(phrase(code))), escaped(text)),
  );
  const further = [
    ...others.map((topic) => otherRow(topic, texts)),
    ...(notice.more === 0 ? [] : [row('', escaped(say(phrase('notice.more', { count: notice.more }))))]),
  ];
  const card = [
    `<div style="color:${TONES[tone]};font-size:13px;font-weight:600">${stateOf(lead, texts)}</div>`,
    `<h1 style="margin:4px 0 0;color:${INK};font-size:22px;font-weight:600;line-height:30px">${escaped(lead.title)}</h1>`,
    ...lead.details.map((text) => `<p style="margin:8px 0 0;color:${INK_2}">${escaped(text)}</p>`),
    rows.length === 0 ? '' : table(rows.join(''), 'margin-top:16px'),
    links.length === 0 ? '' : `<div style="margin-top:8px">${links.map(button).join('')}</div>`,
    further.length === 0 ? '' : table(further.join(''), 'margin-top:24px'),
  ];
  const content = table(
    `<tr><td style="padding:20px 24px 24px;background:#ffffff;border:1px solid ${LINE};border-top:4px solid ${TONES[tone]};border-radius:6px;word-break:break-word">${card.join('')}</td></tr>` +
      `<tr><td style="padding:12px 24px;color:${INK_3};font-size:12px">${escaped(say(phrase('notice.sender', { receiver })))}</td></tr>`,
    `max-width:600px;margin:0 auto;font-family:${FONT};font-size:15px;line-height:22px`,
  );
  return (
    `<!doctype html><html lang="${localeOf(notice.lang)}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"></head>` +
    `<body style="margin:0;padding:24px 12px;background:#f6f7f9">${content}</body></html>`
  );
};
