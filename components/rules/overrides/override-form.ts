import { thresholdText } from '#lib/messages/unit-text.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { RuleOverrideDto, WrittenOverride } from '#lib/model/alerts/rule-override.ts';
import { formatDuration } from '#lib/model/time.ts';
import { parseSpan } from '#lib/model/units/parse-quantity.ts';

/** An override as it is typed. Empty fields follow the rule. */
export interface OverrideForm {
  /** Null: all. */
  readonly clusters: readonly string[] | null;
  readonly forText: string;
  readonly threshold: string;
  readonly severity: NonNullable<RuleOverrideDto['severity']> | '';
  readonly receiver: string;
}

export const overrideFormOf = ({
  clusters,
  forMs,
  threshold,
  severity,
  receiver,
}: RuleOverrideDto): OverrideForm => ({
  clusters: clusters ?? null,
  forText: forMs === undefined ? '' : formatDuration(forMs),
  threshold: String(threshold ?? ''),
  severity: severity ?? '',
  receiver: receiver ?? '',
});

export const hasWrongDuration = ({ forText }: OverrideForm): boolean =>
  forText.trim() !== '' && parseSpan(forText) === null;

/** Leaves out those that change nothing. */
export const overridesOf = (forms: readonly OverrideForm[]): RuleOverrideDto[] =>
  forms.flatMap(({ clusters, forText, threshold, severity, receiver }) => {
    const forMs = parseSpan(forText);
    const changes = {
      ...(forMs !== null && { forMs }),
      ...(threshold !== '' && Number.isFinite(Number(threshold)) && { threshold: Number(threshold) }),
      ...(severity !== '' && { severity }),
      ...(receiver !== '' && { receiver }),
    };
    return Object.keys(changes).length === 0
      ? []
      : { ...(clusters && { clusters: [...clusters] }), ...changes };
  });

/** Overrides for a request. Without its unit, the threshold 100% would be 1, which the server finds ambiguous. */
export const withUnits = (
  overrides: readonly RuleOverrideDto[],
  rule: Parameters<typeof quantityOf>[0],
): WrittenOverride[] => {
  const { unit } = quantityOf(rule);
  return overrides.map((override) =>
    override.threshold === undefined || unit === ''
      ? override
      : { ...override, threshold: thresholdText(override.threshold, unit, 'en', false) },
  );
};
