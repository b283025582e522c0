import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

import { unevaluated } from '../group.ts';
import type { RuleState } from '../group.ts';
import type { Rule, RuleGroup } from '../rule.ts';

/** Events for rules that started to fail, and for those that recovered. */
export const healthEvents = (
  rules: readonly Rule[],
  before: ReadonlyMap<string, RuleState>,
  after: ReadonlyMap<string, RuleState>,
): EventDraft[] =>
  rules.flatMap(({ id, name }) => {
    const { health, error } = after.get(id) ?? unevaluated;
    const hadFailed = before.get(id)?.health === 'err';
    if (hadFailed === (health === 'err') || health === 'unknown') return [];
    const isFailed = health === 'err';
    return [
      {
        kind: isFailed ? ('rule.failed' as const) : ('rule.recovered' as const),
        severity: isFailed ? 'warning' : 'info',
        cluster: null,
        node: null,
        title: isFailed
          ? message('rule.failed', { rule: name, error })
          : message('rule.recovered', { rule: name }),
        detail: { id, rule: name, error },
      },
    ];
  });

/** Rules that read another store wait for its samples after a start. */
const FAILING_MS = 180_000;

/** Reports the rules of a group whose evaluation has failed: they neither fire nor resolve. */
export const reportFailedRules = (
  { rules, intervalMs }: RuleGroup,
  states: ReadonlyMap<string, RuleState>,
): void => {
  for (const { id, name } of rules) {
    const error = states.get(id)?.error ?? null;
    if (error !== null)
      taskFailed(`evaluating the rule ${name}`, error, { everyMs: intervalMs, patienceMs: FAILING_MS });
  }
};
