import { SectionHead } from '#components/marks/section-head.tsx';
import { useRangeText } from '#components/shell/time-range.ts';
import { useTranslations } from '#components/translations.tsx';
import type { PreviewDto, RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';

import { BacktestBands } from './backtest-bands.tsx';

const BANDS_DRAWN = 20;

interface BacktestProps {
  readonly kind: RuleDraftDto['kind'];
  /** The draft's `severity` label. */
  readonly severity: string;
  readonly draft: PreviewDto | undefined;
  /** Past its critical threshold, if it has one. */
  readonly critical: PreviewDto | undefined;
  /** Undefined if there is no saved rule or it is identical. */
  readonly saved: PreviewDto | undefined;
  /** The version of the saved rule. */
  readonly version: number;
  readonly spanMs: number;
  readonly now: number;
}

/** When the draft would have fired, above the same for the saved rule. */
const Firings = ({
  severity,
  draft,
  critical,
  saved,
  version,
  spanMs,
  now,
}: BacktestProps & { draft: PreviewDto }) => {
  const t = useTranslations();
  const hidden = draft.bandCount - Math.min(BANDS_DRAWN, draft.bands.length);
  return (
    <>
      <BacktestBands
        isCritical={severity === 'critical'}
        bands={draft.bands.slice(0, BANDS_DRAWN)}
        critical={critical?.bands ?? []}
        saved={
          saved === undefined
            ? null
            : {
                name: t('ui.rules.saved-rule', { version }),
                bands: saved.bands.slice(0, BANDS_DRAWN),
              }
        }
        from={now - spanMs}
        to={now}
      />
      {hidden > 0 && <p className="note mt-1">{t('ui.rules.more-bands', { count: hidden })}</p>}
    </>
  );
};

/** When an alerting rule would have fired in the page's range. */
export const Backtest = (props: BacktestProps) => {
  const t = useTranslations();
  const textOf = useRangeText();
  if (props.kind !== 'alert' || props.draft === undefined) return null;
  return (
    <section className="pt-3">
      <SectionHead title={t('ui.rules.backtest')} note={textOf(props.spanMs)} />
      <Firings {...props} draft={props.draft} />
    </section>
  );
};
