import 'server-only';

import { live } from '#lib/alerting/api/services.ts';
import { Problem } from '#lib/http/problem.ts';

import { groupKey } from '../rule.ts';
import type { RuleDraft } from '../rule.ts';
import { groupWith } from '../service/rule-groups.ts';
import { settingsFor } from './rule-groups.ts';
import type { RuleTestsDto } from './schema.ts';

/**
 * Runs a draft's unit tests against its group as if the draft were saved, so that they can use the series recorded
 * by the group's other rules. The draft is included even if it is disabled.
 * @param id ID of the edited rule; null: a new rule
 */
export const runRuleTests = async (draft: RuleDraft, id: string | null): Promise<RuleTestsDto> => {
  const engine = live();
  const [settings, { groups }] = await Promise.all([
    settingsFor(engine, draft.folder, draft.group),
    engine.rules.list(),
  ]);
  const now = groups.find(
    ({ source, folder, name }) =>
      source === 'ui' && groupKey(folder, name) === groupKey(draft.folder, draft.group),
  );
  const rules = now?.rules.map(({ rule }) => rule) ?? [];
  const group = groupWith(rules, settings, { ...draft, enabled: true }, id);
  const outcome = await engine.ruleSandbox.run((sandbox) => sandbox.test(draft.tests ?? '', group));
  if ('message' in outcome) throw new Problem('bad-request', outcome.message, outcome.field, outcome.place);
  return {
    tests: outcome.map(({ name, failures }) => ({
      name,
      failures: failures.map(({ what, subject, at, expected, got, error }) => ({
        what,
        subject,
        atMs: at,
        expected: [...expected],
        got: [...got],
        error,
      })),
    })),
  };
};
