import type { RuleDraftDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';

import { useSentence } from './use-sentence.ts';

/** What a draft does, in words. Its line is reserved, so that the editor below doesn't move. */
export const RuleSentence = ({
  draft,
  rule,
  overrides,
}: {
  draft: RuleDraftDto;
  rule: RuleDto | null;
  overrides: RuleDto['overrides'];
}) => {
  const general = [...(rule?.builtin?.given ?? []), ...(overrides ?? [])].filter(
    ({ clusters }) => clusters === undefined,
  );
  const forMs =
    general.findLast((each) => each.forMs !== undefined)?.forMs ?? rule?.builtin?.forMs ?? draft.forMs;
  return (
    <p className="lede mt-1 min-h-[21px] text-ink wrap-anywhere" data-testid="rule-sentence">
      {useSentence()({ ...rule, ...draft, overrides, forMs })}
    </p>
  );
};
