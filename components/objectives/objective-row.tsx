import { Runbook } from '#components/alerts/alert-detail.tsx';
import { Button } from '#components/marks/button.tsx';
import { Fact } from '#components/marks/fact.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import { ruleHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ObjectiveDto } from '#lib/alerting/objectives/api/schema.ts';

import { subjectOf } from './objective-form.ts';

/** In the order of the list. An objective is met or missed only if its whole window was observed. */
export const STATES = ['missed', 'behind', 'unknown', 'on-track', 'met'] as const;
type State = (typeof STATES)[number];

const MARKS = {
  missed: { glyph: 'critical', ink: 'text-down-ink' },
  behind: { glyph: 'warning', ink: 'text-suspect-ink' },
  unknown: { glyph: 'unknown', ink: 'text-unknown-ink' },
  'on-track': { glyph: 'up', ink: 'text-ok-ink' },
  met: { glyph: 'up', ink: 'text-ok-ink' },
} as const;

export const stateOf = ({ budgetLeftPercent, isComplete }: ObjectiveDto): State => {
  if (budgetLeftPercent === null) return 'unknown';
  if (budgetLeftPercent < 0) return isComplete ? 'missed' : 'behind';
  return isComplete ? 'met' : 'on-track';
};

/** Rounded down, so that a missed target never looks met. */
export const percentDown = (value: number | null, digits: number): string =>
  value === null ? '–' : `${Math.floor(value * 10 ** digits + 1e-6) / 10 ** digits} %`.replace('-', '−');

const Bar = ({ share, className }: { share: number; className: string }) => (
  <span className="mt-1 block h-1 max-w-40 bg-line-2" aria-hidden="true">
    <span
      className={`block h-full bg-current ${className}`}
      style={{ width: `${100 * Math.min(1, Math.max(0, share))}%` }}
    />
  </span>
);

/** An objective with its attainment, its error budget, and the time that they are about. */
export const ObjectiveRow = ({
  objective,
  onEdit,
}: {
  objective: ObjectiveDto;
  /** Null: it can't be edited. */
  onEdit: (() => void) | null;
}) => {
  const t = useTranslations();
  const { name, indicator, windowMs, observedMs, isComplete, budgetLeftPercent, burnRate } = objective;
  const state = stateOf(objective);
  const digits = Math.max(2, (String(objective.targetPercent).split('.')[1]?.length ?? 0) + 1);
  const kind = indicator.kind === 'nodes' && indicator.cluster === '' ? 'all' : indicator.kind;
  const what = t(`objectives.what.${kind}`, {
    subject: subjectOf(indicator),
    thresholdMs: indicator.kind === 'latency' ? indicator.thresholdMs : null,
  });
  return (
    <li className="border-t border-line-2 py-4" data-objective={name}>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <h2 className="min-w-0 font-head break-words">{name}</h2>
        <Marked {...MARKS[state]} word={t(`objectives.state.${state}`)} />
        {objective.source === 'file' && <span className="tag">{t('ui.rules.source.file')}</span>}
        <span className="ml-auto flex gap-2">
          <Runbook annotations={objective.annotations} />
          {onEdit !== null && (
            <Button className="ghost" aria-label={`${t('objectives.edit')}: ${name}`} onClick={onEdit}>
              {t('objectives.edit')}
            </Button>
          )}
        </span>
      </div>
      <p className="mb-3 break-words text-ink-2">
        {t('objectives.promise', { what, target: String(objective.targetPercent), windowMs })}
      </p>
      <dl className="grid max-w-[960px] grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
        <Fact
          label={t(isComplete ? 'objectives.attained' : 'objectives.attained-so-far')}
          className="text-18"
        >
          {percentDown(objective.attainedPercent, digits)}
        </Fact>
        <Fact label={t(isComplete ? 'objectives.budget' : 'objectives.budget-so-far')} className="text-18">
          {percentDown(budgetLeftPercent, 0)}
          <Bar share={(budgetLeftPercent ?? 0) / 100} className={MARKS[state].ink} />
        </Fact>
        <Fact label={t('objectives.burn-rate')} className="text-18">
          {burnRate === null ? '–' : `${burnRate.toFixed(1)}×`}
        </Fact>
        <Fact label={t('objectives.observed')} className="text-18">
          {observedMs === 0 ? '–' : t('objectives.observed-of', { observedMs, windowMs })}
          <Bar share={observedMs / windowMs} className="text-ink-3" />
        </Fact>
      </dl>
      {objective.firing.map((rule) => (
        <p key={rule.id} className="mt-2">
          <Link href={ruleHref(rule.id)} className="text-down-ink underline">
            {t('objectives.firing', { rule: rule.name })}
          </Link>
        </p>
      ))}
      {objective.error !== null && (
        <p className="mt-2 break-words text-down-ink">
          {t('ui.rules.failed-with')} <span className="font-mono text-12">{objective.error}</span>
        </p>
      )}
    </li>
  );
};
