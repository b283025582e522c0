import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import type { RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { useWarnings } from './use-warnings.ts';

/** When the rule was last evaluated, and whether that failed. */
export const RuleHealth = ({ rule }: { rule: RuleDto }) => {
  const t = useTranslations();
  const now = useNow();
  const { error, evaluatedAt } = rule;
  const warning = useWarnings(rule.source === 'builtin').get(rule.id);
  if (error !== null)
    return (
      <p className="mt-1 text-down-ink" data-testid="rule-health">
        {t('ui.rules.failed-with')} <span className="font-mono text-12 wrap-anywhere">{error}</span>
      </p>
    );
  // The result of the rule reports a threshold out of reach.
  if (warning?.isUnreachable === false)
    return <p className="mt-1 wrap-anywhere text-suspect-ink">{warning.text}</p>;
  if (evaluatedAt === null || now === 0) return null;
  const agoMs = wholeSeconds(now - Date.parse(evaluatedAt));
  return (
    <p className="note mt-1" data-testid="rule-health">
      {t('ui.rules.rule-evaluated', { agoMs })}
    </p>
  );
};
