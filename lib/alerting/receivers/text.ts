import { forNotifications } from '#lib/messages/for-notifications.ts';
import { message as phrase } from '#lib/messages/message.ts';
import { shorten } from '#lib/model/strings/shorten.ts';
import type { Text } from '#lib/model/text.ts';

import type { Notice } from '../notice/notice.ts';
import { sentences } from '../notice/topic.ts';
import type { Topic } from '../notice/topic.ts';
import type { MessageSeverity } from '../notify/message-severity.ts';
import type { WebhookPayload } from '../notify/payload.ts';
import { importedTitle } from './imported-title.ts';
import { linkTarget, PLAIN } from './markup.ts';
import type { Markup } from './markup.ts';

/** Lays out a notice for services that show a title and some lines of text. */

/** What decides the color of a message, and how loud it is. */
export type Tone = MessageSeverity | 'over';

const ICONS: Readonly<Record<Tone, string>> = {
  critical: '🔴',
  error: '🔴',
  warning: '🟠',
  info: '🔵',
  over: '✅',
};

export const COLORS: Readonly<Record<Tone, string>> = {
  critical: '#d92d20',
  error: '#d92d20',
  warning: '#e8890c',
  info: '#329be3',
  over: '#16a34a',
};

export interface Link {
  readonly text: string;
  readonly url: string;
}

/** The default texts of a message. */
export interface Texts {
  readonly notice: Notice;
  readonly tone: Tone;
  /** With an icon, the severity and what happened. */
  readonly title: string;
  /** The one line with which an on-call service pages. It may be read aloud, so it has no icon. */
  readonly pageTitle: string;
  /** These are absent if Quorate doesn't know its address. */
  readonly open: Link | undefined;
  readonly acknowledge: Link | undefined;
  /** Those two and the runbook, as far as they exist. */
  readonly links: readonly Link[];
  /** What follows the title, as much as fits: impact, cause and step, a line for each other topic, and the links. */
  lines(maxCharacters: number, markup: Markup): string[];
  /** The same as plain text, for services that have other ways to offer links. @param links those that it needs anyway */
  plain(maxCharacters: number, links?: readonly Link[]): string;
  /**
   * Builds what a message needs for a button to acknowledge it, if it has a signed link.
   * @param template the user's own text, which decides for itself whether there is a link; empty: none
   */
  button<Button>(build: (link: Link) => Button, template?: string): Button | undefined;
  /** Renders a message in the reader's language. */
  say(text: Text): string;
}

type Say = Texts['say'];

export const toneOf = ({ isOver, severity }: Topic): Tone => (isOver ? 'over' : severity);

const sentenceOf = ({ isOver, severity, title }: Topic, say: Say): string =>
  isOver ? title : `${say(phrase('notice.headline', { severity }))}${title}`;

const headlineOf = (topic: Topic, say: Say): string => `${ICONS[toneOf(topic)]} ${sentenceOf(topic, say)}`;

const bodyOf = ({ details, cause, next }: Topic, say: Say): string[] => [
  ...details,
  ...(cause === undefined ? [] : [`${say(phrase('notice.cause'))}${cause}`]),
  ...(next === undefined ? [] : [`${say(phrase('notice.next'))}${next}`]),
];

export const isWebAddress = (url: string): boolean => /^https?:\/\//i.test(url);

const runbookOf = ({ runbook = '' }: Topic, say: Say): Link[] =>
  isWebAddress(runbook) ? [{ text: say(phrase('alerts.runbook')), url: linkTarget(runbook) }] : [];

/** The most characters between two lines. */
const LINE_BREAK = 2;
/** The lengths to which the lines of the first topic are cut, until they fit. */
const SIZES = [1000, 600, 300, 200, 120, 60];

const sizeOf = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + line.length + LINE_BREAK, 0);

/** The lines of the first topic. A runbook that is no link is one of them. */
const leadLines = (
  lead: Topic,
  opening: readonly string[],
  room: number,
  { text }: Markup,
  say: Say,
): string[] => {
  const { runbook = '' } = lead;
  const named =
    runbook === '' || isWebAddress(runbook) ? [] : [`${say(phrase('alerts.runbook'))}: ${runbook}`];
  const lines = [...opening, ...bodyOf(lead, say), ...named];
  const cutTo = (size: number): string[] => lines.map((line) => text(shorten(line, size)));
  const fitting = cutTo(SIZES.find((size) => sizeOf(cutTo(size)) <= room) ?? Math.min(...SIZES));
  return fitting.filter((_line, i) => sizeOf(fitting.slice(0, i + 1)) <= room);
};

/** A line for each further topic that fits. What they add to the lines before them follows as far as room is left. */
const otherLines = (
  lead: Topic,
  others: readonly Topic[],
  room: number,
  markup: Markup,
  say: Say,
): string[] => {
  const { text, link, summary = link } = markup;
  let left = room;
  const listed: (readonly [Topic, string])[] = [];
  for (const topic of others) {
    const headline = headlineOf(topic, say);
    // A link with a long query must not take the room of other topics.
    const isLinked = topic.url !== '' && topic.url !== lead.url && topic.url.length < room / 4;
    const line = isLinked ? summary(headline, topic.url) : text(headline);
    if (sizeOf([line]) > left) break;
    left -= sizeOf([line]);
    listed.push([topic, line]);
  }
  const restOf = (topic: Topic): string[] => [
    ...bodyOf(topic, say).map(text),
    ...runbookOf(topic, say).map((each) => link(each.text, each.url)),
  ];
  const said = new Set(restOf(lead));
  return listed.map(([topic, line]) => {
    const rest = restOf(topic).filter((part) => !said.has(part));
    const full = [line, ...rest].join(' · ');
    if (full.length - line.length > left) return line;
    left -= full.length - line.length;
    for (const part of rest) said.add(part);
    return full;
  });
};

const linkLines = (links: readonly Link[], markup: Markup): string[] => {
  const written = links.map(({ text, url }) => markup.link(text, url));
  // A bare address needs a line of its own.
  return markup.link === PLAIN.link || written.length === 0 ? written : [written.join(' · ')];
};

const NOTHING: Topic = { title: '', details: [], severity: 'info', isOver: true, url: '', isIncident: false };

/** @param hasOwnTitle a template replaces the title, so the lines have to begin with what happened */
export const textsOf = (notice: Notice, message: WebhookPayload, hasOwnTitle = false): Texts => {
  const { lang, topics, more, isImported } = notice;
  const { acknowledgeURL, commonAnnotations } = message;
  const say: Say = (text) => forNotifications(lang)(text);
  const aside = (text: Text): string => sentences(['', say(text)], lang);
  const [lead = NOTHING, ...others] = topics;
  const repeats = commonAnnotations.may_repeat === undefined ? '' : aside(phrase('notice.may-repeat'));
  const suffixOf = (first: Topic): string => {
    const count = topics.filter((topic) => topic !== first && topic.isOver === first.isOver).length + more;
    return `${count === 0 ? '' : aside(phrase('notice.others', { count }))}${repeats}`;
  };
  const paged = topics.find(({ isOver }) => !isOver) ?? lead;
  const open = isWebAddress(lead.url)
    ? {
        text: say(phrase('notice.open', { isIncident: lead.isIncident ? 'yes' : 'no' })),
        url: linkTarget(lead.url),
      }
    : undefined;
  const acknowledge =
    acknowledgeURL === undefined
      ? undefined
      : { text: say(phrase('notice.acknowledge')), url: acknowledgeURL };
  const links = [open ?? [], acknowledge ?? [], runbookOf(lead, say)].flat();

  const layOut = (maxCharacters: number, markup: Markup, wanted: readonly Link[]): string[] => {
    const footer = linkLines(
      wanted.filter((each) => each === acknowledge || each.url.length < maxCharacters / 4),
      markup,
    );
    const counted = (count: number): string[] => (count === 0 ? [] : [say(phrase('notice.more', { count }))]);
    const room = maxCharacters - sizeOf([...footer, ...counted(others.length + more)]);
    const first = leadLines(
      lead,
      isImported === true || hasOwnTitle ? [headlineOf(lead, say)] : [],
      room,
      markup,
      say,
    );
    const further = otherLines(lead, others, room - sizeOf(first), markup, say);
    const lines = [...first, ...further, ...counted(others.length - further.length + more), ...footer];
    // Some services refuse a message without a text.
    return lines.length > 0 ? lines : [markup.text(shorten(lead.title, maxCharacters / 6))];
  };
  return {
    notice,
    tone: toneOf(lead),
    title: isImported ? `${importedTitle(message)}${repeats}` : `${headlineOf(lead, say)}${suffixOf(lead)}`,
    pageTitle: isImported
      ? `${importedTitle(message)}${repeats}: ${paged.title}`
      : `${sentenceOf(paged, say)}${suffixOf(paged)}`,
    open,
    acknowledge,
    links,
    lines: (maxCharacters, markup) => layOut(maxCharacters, markup, links),
    plain: (maxCharacters, wanted = runbookOf(lead, say)) =>
      layOut(maxCharacters, { ...PLAIN, summary: PLAIN.text }, wanted).join('\n'),
    button: (build, template = '') =>
      acknowledge === undefined || template !== '' ? undefined : build(acknowledge),
    say,
  };
};
