import { SectionHead } from '#components/marks/section-head.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { PreviewDto, RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';

import { BacktestBands } from './backtest-bands.tsx';

const BANDS_DRAWN = 20;

const SPANS = [
  ['1 h', 3_600_000],
  ['6 h', 21_600_000],
  ['24 h', 86_400_000],
  ['7 d', 604_800_000],
] as const;

const SpanPicker = ({ spanMs, choose }: { spanMs: number; choose: (spanMs: number) => void }) => (
  <span className="seg ml-auto">
    {SPANS.map(([name, ms]) => (
      <button key={name} type="button" aria-pressed={ms === spanMs} onClick={() => choose(ms)}>
        {name}
      </button>
    ))}
  </span>
);

interface BacktestProps {
  readonly kind: RuleDraftDto['kind'];
  /** The draft's `severity` label. */
  readonly severity: string;
  readonly draft: PreviewDto | undefined;
  /** Undefined if there is no saved rule or it is identical. */
  readonly saved: PreviewDto | undefined;
  /** The version of the saved rule. */
  readonly version: number;
  readonly spanMs: number;
  readonly now: number;
}

/** When the draft would have fired, above the same for the saved rule. */
const Firings = ({ severity, draft, saved, version, spanMs, now }: BacktestProps) => {
  const t = useTranslations();
  if (draft === undefined) return null;
  const hidden = draft.bandCount - Math.min(BANDS_DRAWN, draft.bands.length);
  return (
    <>
      <BacktestBands
        isCritical={severity === 'critical'}
        bands={draft.bands.slice(0, BANDS_DRAWN)}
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

/** Selects the time range of all results. For alerts, it also shows when the rule would have fired in that range. */
export const Backtest = ({ choose, ...props }: BacktestProps & { choose: (spanMs: number) => void }) => {
  const t = useTranslations();
  const isAlert = props.kind === 'alert';
  return (
    <section className="pt-4">
      <SectionHead title={t(isAlert ? 'ui.rules.backtest' : 'ui.rules.span')}>
        <SpanPicker spanMs={props.spanMs} choose={choose} />
      </SectionHead>
      {isAlert ? <Firings {...props} /> : <p className="text-ink-2">{t('ui.rules.span-note')}</p>}
    </section>
  );
};
