import type { Projection, Summary } from '#lib/events/projection.ts';
import { forNotifications } from '#lib/messages/for-notifications.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { withoutLabel } from '#lib/messages/message.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { namesBy } from '#lib/model/titles.ts';
import type { Naming } from '#lib/model/titles.ts';

import type { MessageSeverity } from '../notify/message-severity.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import type { ToldRisk } from '../rules/enrich.ts';

/** What a message says about one trouble, in the reader's language. */
export interface Wording {
  readonly title: string;
  /** What it means for clients, or how things stand now. */
  readonly details: readonly string[];
  readonly cause?: string | undefined;
  readonly next?: string | undefined;
}

/** One trouble in a message, such as an incident, however many alerts it has. */
export interface Topic extends Wording {
  readonly severity: MessageSeverity;
  readonly isOver: boolean;
  /** The page to open; empty: Quorate doesn't know its address. */
  readonly url: string;
  readonly isIncident: boolean;
  readonly runbook?: string | undefined;
}

/** Alerts that are told together. A storm has more of them than a message has room for, so they are worded on demand. */
export interface Draft {
  /** The one that matters most comes first. */
  readonly alerts: readonly [RoutedAlert, ...RoutedAlert[]];
  readonly word: (first: RoutedAlert) => Wording;
}

/** The present, as far as it bears on alerts. */
export interface Known {
  readonly projection: Projection;
  readonly naming: Naming;
  /** The limit that an alert with these labels is about; null: none. */
  readonly riskOf?: ((labels: Labels) => ToldRisk | null) | undefined;
  /** The current value of an alert. */
  readonly readingOf?: ((alertId: string) => number | undefined) | undefined;
}

/** What a message is written from, besides its alerts. */
export interface Facts extends Known {
  readonly lang: Lang;
  readonly at: Ms;
  readonly externalUrl: string;
  /** The ids of the alerts that the reader was told of before. */
  readonly heard: ReadonlySet<string>;
}

/** People search and filter messages, so durations have ordinary spaces. */
export const say = (text: Text, { lang, naming, at }: Facts): string =>
  forNotifications(lang)(text, namesBy(naming.titles), new Date(at)).replaceAll('\u00a0', ' ');

/** Chinese has no space between sentences. */
export const sentences = (texts: readonly string[], lang: Lang): string =>
  texts.join(lang === 'zh' ? '' : ' ');

export const wordingOf = (
  { title, impact = [], cause = [], next = null }: Pick<Summary, 'title'> & Partial<Summary>,
  facts: Facts,
): Wording => {
  const all = (texts: readonly Text[]): string | undefined =>
    sentences(
      texts.map((text) => say(text, facts)),
      facts.lang,
    ) || undefined;
  return {
    title: say(title, facts),
    details: [all(impact) ?? []].flat(),
    cause: all(cause),
    next: next === null ? undefined : say(withoutLabel(next), facts),
  };
};

export const beganAt = ({ startsAt, activeAt = startsAt }: RoutedAlert): Ms => activeAt;
