import { Table } from '#components/marks/table.tsx';
import { labelText } from '#components/marks/label-text.ts';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Series } from '#lib/view/client/prometheus.ts';

import { letterOf } from './chart-lines.ts';
import type { Answered } from './use-answers.ts';

/** A number as Prometheus writes it, so that it can be compared and copied. */
const exact = (value: number): string =>
  Number.isFinite(value) || Number.isNaN(value) ? String(value) : value > 0 ? '+Inf' : '-Inf';

/** What each expression returns at the page's time, also ranges of samples and texts. */
export const ValueTable = ({ answers }: { answers: readonly Answered[] }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const valueText = ({ points, histograms }: Series): string => {
    const all = [
      ...points.map(({ at, value }) => ({ at, text: exact(value) })),
      ...histograms.map(({ at, count, sum }) => ({
        at,
        text: t('explore.histogram', { observed: count, sum }),
      })),
    ].toSorted((a, b) => a.at - b.at);
    return all.map(({ at, text }) => (all.length === 1 ? text : `${text}  ${clock(at)}`)).join('\n');
  };
  return (
    <Table testId="explore-values" columns={['ui.rules.series', ['ui.rules.value', 'num']]}>
      {answers.flatMap((answered, i) => {
        if ('error' in answered) return [];
        const letter = answers.length > 1 ? `${letterOf(i)} ` : '';
        const { series, text } = answered.answer;
        return [
          ...(text === null
            ? []
            : [
                <tr key={letter}>
                  <td>{letter}</td>
                  <td className="num">{text}</td>
                </tr>,
              ]),
          ...series.map((each) => (
            <tr key={`${letter}${labelText(each.labels)}`}>
              <td className="wrap align-top font-mono text-12">
                {letter}
                {labelText(each.labels)}
              </td>
              <td className="num whitespace-pre">{valueText(each)}</td>
            </tr>
          )),
        ];
      })}
    </Table>
  );
};

/** The same as JSON, to copy it or to see what a program would get. */
export const ValueJson = ({ answers }: { answers: readonly Answered[] }) => {
  const t = useTranslations();
  const text = JSON.stringify(
    answers.map((answered) =>
      'error' in answered
        ? { expr: answered.expr, error: answered.error.message }
        : {
            expr: answered.expr,
            series: answered.answer.series.map(({ labels, points, histograms }) => ({
              labels,
              points: points.map(({ at, value }) => [new Date(at).toISOString(), exact(value)]),
              histograms:
                histograms.length === 0
                  ? undefined
                  : histograms.map(({ at, ...histogram }) => [new Date(at).toISOString(), histogram]),
            })),
          },
    ),
    null,
    2,
  );
  return (
    <>
      <CopyButton text={text} label={t('explore.copy-json')} className="mb-2" />
      <div
        className="max-h-[70vh] overflow-auto"
        role="group"
        aria-label={t('explore.view.json')}
        tabIndex={0}
      >
        <pre className="well" data-testid="explore-json">
          {text}
        </pre>
      </div>
    </>
  );
};
