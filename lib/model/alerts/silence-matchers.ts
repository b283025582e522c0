import { labelOf } from '../series/labels.ts';
import type { Labels } from '../series/labels.ts';
import { matcherText } from '../series/matcher-text.ts';

/** The labels that say what an alert is about. Others, such as `severity`, would only repeat them. */
const SUBJECTS = ['alertname', 'cluster', 'node', 'instance', 'job', 'watchdog'] as const;

/** A pattern that matches exactly this text. */
export const escapeRegex = (text: string): string => text.replaceAll(/[\\.+*?()|[\]{}^$]/g, '\\$&');

/**
 * Matchers for a silence, one per line: all labels of a single alert, its name first, or the names and subjects of several. A label
 * that only some of them have may also be empty.
 */
export const matchersFor = (alerts: readonly { readonly labels: Labels }[]): string => {
  const [first, ...others] = alerts;
  if (first === undefined) return '';
  if (others.length === 0)
    return Object.entries(first.labels)
      .toSorted(([a], [b]) => Number(b === 'alertname') - Number(a === 'alertname'))
      .map(([name, value]) => matcherText({ name, op: '=', value }))
      .join('\n');
  return SUBJECTS.flatMap((name) => {
    const values = [...new Set(alerts.map(({ labels }) => labelOf(labels, name)))].sort();
    const [value = ''] = values;
    if (values.length === 1) return value === '' ? [] : [matcherText({ name, op: '=', value })];
    return [matcherText({ name, op: '=~', value: values.map(escapeRegex).join('|') })];
  }).join('\n');
};
