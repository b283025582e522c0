import { NumberField } from '#components/marks/quantity-field.tsx';
import { LimitChart } from '#components/sensitivity/limit-chart.tsx';
import { useSensitivity } from '#components/sensitivity/use-sensitivity.ts';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { AddedTargetsDto, WatchRequestDto } from '#lib/targets/api/schema.ts';

export type Sensitivity = Pick<WatchRequestDto, 'tolerateMs' | 'maxSilenceMs' | 'budget'>;

const FIELDS = [
  { key: 'tolerateMs', label: 'sensitivity.tolerate', unit: 1000 },
  { key: 'maxSilenceMs', label: 'sensitivity.max-silence', unit: 1000 },
  { key: 'budget', label: 'sensitivity.budget', unit: 1 },
] as const;

/** When the nodes of a target are down. An empty field stands for the global setting. */
export const SensitivityFields = ({
  target,
  changed,
  onChange,
}: {
  target: AddedTargetsDto['targets'][number];
  changed: Sensitivity;
  onChange: (changed: Sensitivity) => void;
}) => {
  const t = useTranslations();
  const { data: report, error } = useSensitivity(target.isPaused ? null : target.name);
  const value = { ...target, ...changed };
  const fixedMs = value.tolerateMs === value.maxSilenceMs ? (value.maxSilenceMs ?? null) : null;
  return (
    <section className="grid gap-3 border-y border-line-2 py-3">
      <h3 className="font-medium">{t('sensitivity.title')}</h3>
      {report === undefined ? (
        !target.isPaused && <LoadingChart error={error} className="h-32" />
      ) : (
        <LimitChart
          report={report}
          pickedMs={fixedMs}
          onPick={(silenceMs) => onChange({ tolerateMs: silenceMs, maxSilenceMs: silenceMs, budget: null })}
        />
      )}
      <div className="grid grid-cols-3 items-end gap-3">
        {FIELDS.map(({ key, label, unit }) => {
          const own = value[key];
          // The report has the settings in use, which are the global ones only where the target has none.
          const inherited = target[key] == null ? report?.settings[key] : undefined;
          return (
            <NumberField
              key={key}
              label={t(label)}
              unit={key === 'budget' ? '' : 's'}
              isUnitInLabel
              usual={inherited === undefined ? '' : String(inherited / unit)}
              value={own == null ? null : own / unit}
              onChange={(typed) =>
                onChange({
                  ...changed,
                  [key]: typed === null || key === 'budget' ? typed : Math.round(typed * unit),
                })
              }
            />
          );
        })}
      </div>
      <p className="note">{t(fixedMs === null ? 'sensitivity.learned' : 'sensitivity.fixed')}</p>
    </section>
  );
};
