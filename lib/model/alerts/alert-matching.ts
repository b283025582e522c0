import { labelOf } from '../series/labels.ts';
import type { Labels } from '../series/labels.ts';
import type { Matcher } from '../series/matcher.ts';
import type { TextTest } from '../strings/regex.ts';
import { generalOf } from './general-alerts.ts';

/** What matchers can select an alert by besides its labels. None of it is part of the alert's identity. */
export interface AlertContext {
  /** The clusters of its node, if it names no cluster itself. */
  readonly clusters?: readonly string[] | undefined;
  readonly incident?: string | null | undefined;
  /** As the Alerts page shows it. */
  readonly state?: string | undefined;
}

const NONE: readonly string[] = [];
const STATES = /^(?:(?:firing|pending|suppressed|resolved)(?:\||$))+$/;

/** The values that a name has for an alert, apart from the label of that name. */
export const impliedValues = (
  name: string,
  { alertname }: Labels,
  { clusters, incident, state }: AlertContext,
): readonly string[] => {
  if (name === 'cluster') return clusters ?? NONE;
  if (name === 'alertname') return [generalOf(alertname) ?? NONE].flat();
  if (name === 'incident' && incident != null) return [incident];
  return name === 'state' && state !== undefined ? [state] : NONE;
};

/**
 * Whether an alert satisfies a matcher, be it in a filter, a silence, a route or an inhibition rule. A name may have several
 * values: `=` and `=~` need one of them to fit, `!=` and `!~` none.
 * @param fits compares a value with that of the matcher, without its negation
 * @param all the matchers that it stands among
 */
export const satisfies = (
  { name, op, value }: Pick<Matcher, 'name' | 'op' | 'value'>,
  fits: TextTest,
  all: readonly Pick<Matcher, 'name'>[],
  labels: Labels,
  context: AlertContext,
): boolean => {
  const isNegated = op.startsWith('!');
  // Many metrics have a label `state`, which `state=~".+"` is about.
  const implied = name === 'state' && !STATES.test(value) ? NONE : impliedValues(name, labels, context);
  const label = labelOf(labels, name);
  // An alert is sent with a cluster of its node as a label, which doesn't make that its own.
  const own = implied.includes(label) ? '' : label;
  // `cluster="", node="a"` selects the alerts of a node that name no cluster themselves.
  const countsOwn =
    own !== '' ||
    implied.length === 0 ||
    (name === 'cluster' && !isNegated && all.some((other) => other.name === 'node'));
  return ((countsOwn && fits(own)) || implied.some(fits)) !== isNegated;
};
