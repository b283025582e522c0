import { message } from '#lib/messages/message.ts';
import { RESOLVED_REASON } from '#lib/model/alerts/rule-annotations.ts';
import { subjectOf } from '#lib/model/alerts/subject.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { SERVICE_ALERT } from '#lib/model/service.ts';
import { oneLine, shorten } from '#lib/model/strings/shorten.ts';
import { namesBy } from '#lib/model/titles.ts';

import type { RoutedAlert } from '../notify/routed-alert.ts';
import { LIMIT_ALERTS } from '../rules/builtin-rules.ts';
import type { ToldRisk } from '../rules/enrich.ts';
import { ENDED } from '../rules/resolved-reason.ts';
import { beganAt, say, wordingOf } from './topic.ts';
import type { Facts, Wording } from './topic.ts';

/** Words an alert that no state of a node or cluster explains. */

const MAX_NAME = 100;
const MAX_TITLE = 150;
const MAX_DETAIL = 1000;

/** Where an alert is. A check is one place, although it is a cluster and a node. */
export const placesOf = (labels: Labels, annotations: Labels): string[] => {
  const {
    cluster_title: cluster = labels.cluster,
    node_title: node = labels.node,
    host_title: host,
  } = annotations;
  const places =
    annotations.check_url === undefined ? [cluster, node || host || labels.instance] : [node ?? cluster];
  return [...new Set(places)].flatMap((name) => (name ? shorten(name, MAX_NAME) : []));
};

const wordsOf = (text: string): string =>
  ` ${text
    .split(/[.:]?(?:[\s,=()[\]]|$)/)
    .filter(Boolean)
    .join(' ')} `;

/** Whether a sentence has a name as whole words. */
const mentions = (sentence: string, name: string): boolean => wordsOf(sentence).includes(wordsOf(name));

export const withoutFullStop = (sentence: string): string => sentence.replace(/(?<!\.)[.\u3002]$/, '');

/** By its own annotations: what happened, and where unless that is said. */
const ownWording = ({ labels, annotations }: RoutedAlert): Wording => {
  const { alertname = 'alert', severity: _severity, ...others } = labels;
  const [summary, description] = [oneLine(annotations.summary), oneLine(annotations.description)];
  const sentence = summary || alertname;
  const title = shorten(sentence, MAX_TITLE);
  const places = placesOf(labels, annotations).filter((name) => !mentions(title, name));
  const labelled = Object.entries(others).flatMap((pair) => (places.includes(pair[1]) ? [] : pair.join('=')));
  const details = [
    title === sentence ? '' : sentence,
    description === summary ? '' : description,
    summary === '' && description === '' ? labelled.join(', ') : '',
    annotations.check_url ?? '',
  ];
  return {
    title: places.length === 0 ? title : `${withoutFullStop(title)} (${places.join(', ')})`,
    details: details.flatMap((text) => (text === '' ? [] : shorten(text, MAX_DETAIL))),
  };
};

/** The templates of built-in rules are in English. In other languages, their name and their runbook stand for them. */
const builtinWording = (alert: RoutedAlert, facts: Facts): Wording => {
  const { alertname = '', reason } = alert.labels;
  const [what, step] = [`builtin.${alertname}`, `runbook.${alertname}`].map((code) => {
    const text = facts.lang === 'en' ? code : say({ code, params: {} }, facts);
    return text === code ? undefined : text;
  });
  const own = ownWording(alert);
  if (what === undefined) return own;
  const where = namesBy(facts.naming.titles)('subject', subjectOf(alert.labels) ?? '');
  return {
    title: where === '' ? what : say(message('alerts.about', { what, where }), facts),
    details: step === undefined ? [own.title, ...own.details] : [],
    cause: reason,
    next: step,
  };
};

const certificateWording = ({ id, labels }: RoutedAlert, facts: Facts): Wording | null => {
  const seconds = labels.alertname === 'CertificateExpiring' ? facts.readingOf?.(id) : undefined;
  if (seconds === undefined) return null;
  const params = {
    name: labels.target ?? '',
    certificate: labels.certificate ?? '',
    ms: Math.abs(seconds) * 1000,
  };
  const title = message(seconds < 0 ? 'notice.certificate-expired' : 'notice.certificate', params);
  return wordingOf({ title, next: message('next.renew-certificate', params) }, facts);
};

/** The limit that a firing alert is about; null: none. */
export const riskOfAlert = ({ labels, isBuiltin }: RoutedAlert, { riskOf }: Facts): ToldRisk | null =>
  isBuiltin === true && LIMIT_ALERTS.has(labels.alertname ?? '') ? (riskOf?.(labels) ?? null) : null;

const limitWording = (alert: RoutedAlert, facts: Facts): Wording | null => {
  const risk = riskOfAlert(alert, facts);
  return risk === null ? null : wordingOf({ ...risk, cause: risk.why === null ? [] : [risk.why] }, facts);
};

const serviceWording = ({ labels, incident = '' }: RoutedAlert, facts: Facts): Wording | null => {
  const summary =
    labels.alertname === SERVICE_ALERT ? facts.projection.incidents.get(incident)?.summary : undefined;
  return summary === undefined ? null : wordingOf(summary, facts);
};

export const firingWording = (alert: RoutedAlert, facts: Facts): Wording =>
  alert.isBuiltin === true
    ? (certificateWording(alert, facts) ??
      limitWording(alert, facts) ??
      serviceWording(alert, facts) ??
      builtinWording(alert, facts))
    : ownWording(alert);

/** Its description tells of a state that is over. */
export const endedWording = (alert: RoutedAlert, facts: Facts): Wording => {
  const { title } = alert.isBuiltin === true ? builtinWording(alert, facts) : ownWording(alert);
  const reason = oneLine(alert.annotations[RESOLVED_REASON]);
  const ms = Math.max(0, (alert.endsAt ?? facts.at) - beganAt(alert));
  return {
    title: `${say(message('notice.resolved', { ms }), facts)}${title}`,
    details: reason === ENDED || title.includes(withoutFullStop(reason)) ? [] : [shorten(reason, MAX_DETAIL)],
  };
};
