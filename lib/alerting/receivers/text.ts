import { linkTo } from '#lib/alerting/link.ts';
import { RESOLVED_REASON } from '#lib/model/alerts/rule-annotations.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { WebhookPayload } from '../notify/payload.ts';
import { summaryLines } from '../summary-annotations.ts';
import { PLAIN } from './markup.ts';
import type { Markup } from './markup.ts';

type Alert = WebhookPayload['alerts'][number];

/** The default texts of notifications for people. */

/** Shortens a text to a number of characters (Unicode code points), which end in an ellipsis. */
export const shorten = (text: string, maxCharacters: number): string => {
  if (text.length <= maxCharacters) return text;
  const characters = Array.from(text.slice(0, 2 * maxCharacters + 1)); // a character has up to two code units
  return characters.length <= maxCharacters ? text : `${characters.slice(0, maxCharacters - 1).join('')}…`;
};

const MAX_NAMES = 3;
const MAX_NAME = 100;
const MAX_SENTENCE = 300;
const MAX_DESCRIPTION = 1000;

/** Where an alert is, as kinds and names. A check is one place, although it is a cluster and a node. */
const placeOf = (labels: Labels, annotations: Labels): (readonly [string, string])[] => {
  const {
    cluster_title: cluster = labels.cluster,
    node_title: node = labels.node,
    host_title: host,
  } = annotations;
  const places: (readonly [string, string | undefined])[] =
    annotations.check_url === undefined
      ? [
          ['cluster', cluster],
          node
            ? ['node', node === cluster ? '' : node]
            : host
              ? ['host', host]
              : ['instance', labels.instance],
        ]
      : [['check', node ?? cluster]];
  return places.flatMap(([kind, name]) => (name ? [[kind, shorten(name, MAX_NAME)] as const] : []));
};

/**
 * `[FIRING:2] NodeDown, DiskFull (kv, kv-1)`: how many alerts fire (`2+` if the message has no room for all), their
 * names, and the cluster and node that they share.
 */
export const titleOf = ({
  status,
  alerts,
  truncatedAlerts,
  commonLabels,
  commonAnnotations,
}: WebhookPayload): string => {
  const firing = alerts.filter((alert) => alert.status === 'firing').length;
  const names = [...new Set(alerts.map(({ labels }) => labels.alertname ?? 'alert'))];
  const shown = names.slice(0, MAX_NAMES).map((name) => shorten(name, MAX_NAME));
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  const count = status === 'firing' ? `:${firing}${truncatedAlerts > 0 ? '+' : ''}` : '';
  const place = placeOf(commonLabels, commonAnnotations)
    .map(([, value]) => value)
    .join(', ');
  const note = commonAnnotations.may_repeat === undefined ? '' : ' (may repeat)';
  return `[${status.toUpperCase()}${count}]${note} ${shown.join(', ')}${more}${place === '' ? '' : ` (${place})`}`;
};

const labelText = (labels: Labels): string =>
  Object.entries(labels)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ');

const oneLine = (text = ''): string => text.replace(/\s+/g, ' ').trim();

/** The title with the summary that all alerts share, for services that page with a single line. */
export const headlineOf = (message: WebhookPayload): string =>
  [titleOf(message), oneLine(message.commonAnnotations.summary)].filter(Boolean).join(': ');

/** How much of an alert its line has. */
interface Detail {
  /** The most characters of the summary, and of the description. */
  readonly summary: number;
  readonly description: number;
  readonly hasLink: boolean;
  readonly hasRunbook: boolean;
}

const FULL: Detail = { summary: MAX_SENTENCE, description: MAX_DESCRIPTION, hasLink: true, hasRunbook: true };
const BRIEF: Detail = { ...FULL, description: 0, hasRunbook: false };
/** What the first alert gives up, in this order, until it fits. */
const SHRINKING: readonly Detail[] = [
  FULL,
  ...[true, false].flatMap((hasRunbook) =>
    [MAX_DESCRIPTION, 600, 300, 200, 120, 60].map((size) => ({
      summary: Math.min(size, MAX_SENTENCE),
      description: size,
      hasLink: false,
      hasRunbook,
    })),
  ),
];

const runbookOf = ({ runbook_url: written }: Labels, { text, link }: Markup): string => {
  const url = oneLine(written);
  if (url === '') return '';
  return /^https?:\/\//i.test(url) ? link('Runbook', url) : text(`Runbook: ${url}`);
};

const wordsOf = (text: string): string =>
  ` ${text
    .split(/[.:]?(?:[\s,=()[\]]|$)/)
    .filter(Boolean)
    .join(' ')} `;

/** Whether a sentence has a name as whole words. */
const mentions = (sentence: string, name: string): boolean => wordsOf(sentence).includes(wordsOf(name));

/** What happened, where unless the summary says so, why, and what to do. */
const lineOf = (alert: Alert, url: string, markup: Markup, detail: Detail): string => {
  const { labels, annotations, status } = alert;
  const { text, link, summary: linked = link } = markup;
  const description = oneLine(annotations.description);
  const sentence = oneLine(annotations.summary) || description || labelText(labels);
  const isSaid = sentence === description;
  const summary = shorten(sentence, Math.max(detail.summary, isSaid ? detail.description : 0));
  const parts = [
    detail.hasLink && url !== '' ? linked(summary, url) : text(summary),
    ...placeOf(labels, annotations).flatMap(([kind, name]) =>
      mentions(summary, name) ? [] : text(`${kind} ${name}`),
    ),
    ...(annotations.check_url === undefined ? [] : [text(shorten(annotations.check_url, MAX_SENTENCE))]),
  ];
  const reason = shorten(oneLine(annotations[RESOLVED_REASON]), MAX_SENTENCE);
  // Its description tells of a state that is over.
  if (status === 'resolved')
    return `Resolved: ${[...parts, ...(summary.includes(reason) ? [] : [text(reason)])].join(' · ')}`;
  if (!isSaid && detail.description > 0) parts.push(text(shorten(description, detail.description)));
  if (detail.hasRunbook) parts.push(runbookOf(annotations, markup));
  return parts.filter(Boolean).join(' · ');
};

const urgencyOf = ({ status, labels }: Alert): number =>
  status === 'resolved' ? 0 : labels.severity === 'critical' ? 2 : 1;

/** The link to the page of all alerts; absent if the message has no links. */
export const alertsLink = ({ externalURL }: WebhookPayload): string | undefined =>
  linkTo(externalURL, '/alerts') || undefined;

/** The text of the link to the page where alerts can be acknowledged. */
export const ACKNOWLEDGE = 'Acknowledge or silence';

/**
 * Builds what a message needs for a button to that page, if it has a signed link.
 * @param template the user's own text, which decides for itself whether there is a link; empty: none
 */
export const buttonFor = <Button>(
  { acknowledgeURL }: WebhookPayload,
  build: (url: string) => Button,
  template = '',
): Button | undefined =>
  acknowledgeURL === undefined || template !== '' ? undefined : build(acknowledgeURL);

/** The most characters between two lines. */
const LINE_BREAK = 2;

/** The summary of the incident that several alerts belong to, as far as it fits. */
const incidentLines = (
  { alerts, commonAnnotations }: WebhookPayload,
  maxCharacters: number,
  { text }: Markup,
): string[] => {
  const { incident_title: title } = commonAnnotations;
  const lines =
    title === undefined || alerts.length === 1
      ? []
      : [title, ...summaryLines(commonAnnotations)].map((line) => text(oneLine(line)));
  return lines.filter((_line, i) => lines.slice(0, i + 1).join('').length <= maxCharacters);
};

/**
 * One line for each alert, as many as fit and the most urgent first, and one for the page where they can be
 * acknowledged. The first alert has its description and runbook, the others as far as room is left.
 */
export const alertLines = (message: WebhookPayload, maxCharacters: number, markup: Markup): string[] => {
  const { alerts, truncatedAlerts, acknowledgeURL } = message;
  const summary = incidentLines(message, maxCharacters / 2, markup);
  // Alerts of other programs may have no page of their own.
  const write = (alert: Alert, detail: Detail): string =>
    lineOf(alert, alert.generatorURL || (alertsLink(message) ?? ''), markup, detail);
  const lastLine = (left: number): string => `… and ${left} more`;
  const response = acknowledgeURL === undefined ? [] : [markup.link(ACKNOWLEDGE, acknowledgeURL)];
  let room =
    maxCharacters -
    lastLine(alerts.length + truncatedAlerts).length -
    [...summary, ...response].join('').length -
    (summary.length + 1) * LINE_BREAK;
  const listed: { readonly alert: Alert; readonly detail: Detail; readonly line: string }[] = [];
  const fits = (line: string): boolean => line.length + LINE_BREAK <= room;
  for (const alert of alerts.toSorted((a, b) => urgencyOf(b) - urgencyOf(a))) {
    // A link with a long query must not take the room of other alerts.
    const details =
      listed.length + summary.length === 0
        ? SHRINKING
        : [{ ...BRIEF, hasLink: alert.generatorURL.length < maxCharacters / 4 }];
    const detail = details.find((each) => fits(write(alert, each)));
    if (detail === undefined) break;
    const line = write(alert, detail);
    room -= line.length + LINE_BREAK;
    listed.push({ alert, detail, line });
  }
  const lines = listed.map(({ alert, detail, line }) => {
    const full = write(alert, {
      ...FULL,
      hasLink: detail.hasLink,
      ...(summary.length > 0 && 'cause' in alert.annotations && { description: 0 }),
    });
    if (full.length - line.length > room) return line;
    room -= full.length - line.length;
    return full;
  });
  const left = alerts.length - lines.length + truncatedAlerts;
  return [...summary, ...lines, ...(left === 0 ? [] : [lastLine(left)]), ...response];
};

/** The same without links but that of the runbook, for receivers that show little text. */
export const plainLines = (message: WebhookPayload, maxCharacters: number): string[] => {
  const { acknowledgeURL: _linked, ...others } = message;
  return alertLines(others, maxCharacters, { ...PLAIN, summary: PLAIN.text });
};
