import dynamic from 'next/dynamic';

import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { PreviewDto, RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';
import { comparedPart } from '#lib/view/query/parts.ts';

import { ResultNow } from './result-now.tsx';
import type { Previewed } from './use-preview.ts';

const ResultChart = dynamic(() => import('./result-chart.tsx'), {
  ssr: false,
  loading: () => <div className="skeleton h-40" />,
});

/** The draft's result at the page's time, and its values over the range. */
export const RuleResult = ({
  kind,
  severity,
  previewed,
  spanMs,
  now,
  expr,
}: {
  kind: RuleDraftDto['kind'];
  /** The draft's `severity` label. */
  severity: string;
  previewed: Previewed;
  expr: string;
  spanMs: number;
  now: number;
}) => {
  const { preview, error } = previewed;
  if (error !== null) return <Failure message={error} />;
  if (preview === undefined) return null;
  return (
    <>
      <ResultNow
        kind={kind}
        severity={severity}
        preview={preview}
        action={<EmbedButton panel="chart" query={comparedPart(expr)} />}
      />
      {preview.series.length > 0 && (
        <div className="mt-2">
          <ResultChart preview={preview} from={now - spanMs} to={now} />
        </div>
      )}
    </>
  );
};

/** How often the draft would have fired, which is the first thing to know about a change. */
export const BacktestSentence = ({
  draft,
  saved,
  spanMs,
  intervalMs,
}: {
  draft: PreviewDto | undefined;
  /** Undefined if there is no saved rule or it is identical. */
  saved: PreviewDto | undefined;
  spanMs: number;
  intervalMs: number;
}) => {
  const t = useTranslations();
  // The line stays even if it is empty, so that the editor below doesn't move while the user types.
  return (
    <p className="lede mt-1 min-h-[21px]" data-testid="backtest-sentence">
      {draft !== undefined && <b>{t('ui.rules.backtest-fired', { count: draft.fired, spanMs })}</b>}{' '}
      {draft !== undefined && saved !== undefined && t('ui.rules.backtest-was', { count: saved.fired })}{' '}
      {draft !== undefined &&
        draft.evaluatedEveryMs > intervalMs &&
        t('ui.rules.backtest-coarse', { spanMs: draft.evaluatedEveryMs })}
    </p>
  );
};
