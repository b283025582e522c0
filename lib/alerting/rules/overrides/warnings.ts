import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

import type { Rule } from '../rule.ts';
import { overrideProblem } from './overrides.ts';

interface Names {
  has(name: string): boolean;
}

/** What keeps the overrides of a rule from acting. Clusters and receivers come and go, and upgrades change rules. */
export const overrideWarnings = (
  { name, givenOverrides = [], overrides = [] }: Rule,
  clusters: Names,
  receivers: Names,
): Text[] =>
  [...givenOverrides.filter(({ from }) => from === 'file'), ...overrides].flatMap((override) => {
    const { receiver, clusters: named = [] } = override;
    const error = overrideProblem(name, override);
    return [
      ...named.filter((id) => !clusters.has(id)).map((id) => message('rule.unknown-cluster', { name: id })),
      ...(receiver === undefined || receivers.has(receiver)
        ? []
        : [message('rule.unknown-receiver', { name: receiver })]),
      ...(error === null ? [] : [message('rule.outdated-override', { error })]),
    ];
  });
