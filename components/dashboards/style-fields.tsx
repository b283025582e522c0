import { Choice } from '#components/marks/choice.tsx';
import { NumberField } from '#components/marks/quantity-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isReduced } from '#lib/dashboards/dashboard.ts';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { isLast } from '#lib/dashboards/reducers.ts';
import type { Tone } from '#lib/dashboards/style.ts';
import { basicUnitOf, unitIdOf } from '#lib/dashboards/units.ts';
import { COMMON_UNITS } from '#lib/model/units/scales.ts';

const USUAL = ['last', 'mean', 'min', 'max', 'sum'] as const;

/** The unit, the bounds and the thresholds of a panel. */
export const StyleFields = ({ panel, change }: { panel: Panel; change: (part: Partial<Panel>) => void }) => {
  const t = useTranslations();
  const { kind, style = {} } = panel;
  const { thresholds = [] } = style;
  const unit = unitIdOf(panel);
  const units = COMMON_UNITS.filter(([id]) => kind !== 'heat' || basicUnitOf(id) !== null);
  const reducer = panel.reducer === undefined || isLast(panel.reducer) ? 'last' : panel.reducer;
  const stepFor = (tone: Tone) => thresholds.find((step) => step.tone === tone && step.from !== null);
  const setThreshold = (tone: Tone, from: number | null): void => {
    const steps = [
      ...thresholds.filter((step) => step !== stepFor(tone)),
      ...(from === null ? [] : [{ from, tone }]),
    ];
    change({
      style: {
        ...style,
        isColoured: true,
        scale: undefined,
        thresholds: steps.sort((a, b) => (a.from ?? -Infinity) - (b.from ?? -Infinity)),
      },
    });
  };
  return (
    <div className="grid grid-cols-2 gap-3">
      <div className={isReduced(kind) ? '' : 'col-span-2'}>
        <Choice
          label={t('dashboards.unit')}
          value={unit}
          options={[...new Map([[unit, unit], ['', t('dashboards.unit-auto')], ...units])]}
          onChange={(id) => change({ unit: basicUnitOf(id), style: { ...style, unit: id } })}
        />
      </div>
      {isReduced(kind) && (
        <Choice
          label={t('dashboards.reducer')}
          value={reducer}
          options={[...new Set([...USUAL, reducer])].map(
            (each) => [each, t(`dashboards.reducer.${each}`)] as const,
          )}
          onChange={(next) =>
            change({
              reducer: next,
              queries: panel.queries.map((query) => ({ ...query, isInstant: undefined })),
            })
          }
        />
      )}
      {['lines', 'stacked', 'gauge', 'bars'].includes(kind) &&
        (['min', 'max'] as const).map((end) => (
          <NumberField
            key={end}
            label={t(`dashboards.${end}`)}
            unit={unit}
            value={style[end]}
            onChange={(value) => change({ style: { ...style, [end]: value } })}
          />
        ))}
      {kind !== 'heat' &&
        kind !== 'pie' &&
        (['warning', 'critical'] as const).map((tone) => (
          <NumberField
            key={tone}
            label={t(`dashboards.${tone}`) + (style.isRelative === true ? ' (%)' : '')}
            unit={style.isRelative === true ? 'percent' : unit}
            value={stepFor(tone)?.from}
            onChange={(from) => setThreshold(tone, from)}
          />
        ))}
    </div>
  );
};
