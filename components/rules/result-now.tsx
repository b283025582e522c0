import { useState } from 'react';

import { Marked } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { TableHead } from '#components/marks/table-head.tsx';
import { useLang, useText, useTranslations } from '#components/translations.tsx';
import type { PreviewDto } from '#lib/alerting/rules/api/schema.ts';
import { quantityText } from '#lib/messages/unit-text.ts';

import { labelText } from '#components/marks/label-text.ts';
import { useSeriesNames } from './use-series-names.ts';

const GLYPHS = {
  critical: 'critical',
  firing: 'warning',
  pending: 'pending',
  quiet: 'up',
  recorded: 'up',
} as const;
const INKS = {
  critical: 'text-down-ink',
  firing: 'text-suspect-ink',
  pending: 'text-suspect-ink',
  quiet: 'text-ok-ink',
  recorded: 'text-ok-ink',
} as const;
/** So few that the back-test stays on the screen. */
const SHOWN = 3;
const MORE = 50;
/** If there are more quiet series than this, they share one row. */
const QUIET_SHOWN = 2;

const Row = ({
  row,
  text,
  unit,
  isAlert,
  isCritical,
}: {
  row: PreviewDto['now'][number];
  text: string;
  unit: string;
  isAlert: boolean;
  isCritical: boolean;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const appearance = isCritical && row.state === 'firing' ? 'critical' : row.state;
  return (
    <tr data-state={row.state}>
      <td>
        <Marked glyph={GLYPHS[appearance]} ink={INKS[appearance]} word={t(`ui.rules.state.${row.state}`)} />
      </td>
      <td className="wrap" title={labelText(row.labels)}>
        {text}
      </td>
      <td className="num">{row.value === null ? '?' : quantityText(row.value, unit, lang)}</td>
      {isAlert && (
        <td className="num text-ink-2">
          {row.state === 'pending'
            ? t('ui.rules.waits')
            : row.since === null
              ? '–'
              : t('ui.rules.since', { sinceAt: row.since })}
        </td>
      )}
    </tr>
  );
};

/** All quiet series in one row, with their count and their range of values. */
const QuietRow = ({ rows, unit }: { rows: PreviewDto['now']; unit: string }) => {
  const lang = useLang();
  const t = useTranslations();
  const values = rows.flatMap((row) => row.value ?? []);
  const ends = [Math.min(...values), Math.max(...values)].map((value) => quantityText(value, unit, lang));
  return (
    <tr data-state="quiet">
      <td>
        <Marked glyph={GLYPHS.quiet} ink={INKS.quiet} word={t('ui.rules.state.quiet')} />
      </td>
      <td className="text-ink-2">{t('ui.rules.others', { count: rows.length })}</td>
      <td className="num">{values.length === 0 ? '?' : [...new Set(ends)].join('–')}</td>
      <td className="num text-ink-2">–</td>
    </tr>
  );
};

/** The result of a draft at the page's time, worst first. */
export const ResultNow = ({
  kind,
  severity,
  unit,
  preview,
  critical,
  action,
}: {
  kind: 'alert' | 'record';
  severity: string;
  unit: string;
  preview: PreviewDto;
  /** The same past its critical threshold, if it has one. */
  critical: PreviewDto | undefined;
  /** Actions for the result. */
  action: React.ReactNode;
}) => {
  const t = useTranslations();
  const write = useText();
  const isAlert = kind === 'alert';
  const [shown, setShown] = useState(SHOWN);
  const quiet = preview.now.filter((row) => row.state === 'quiet');
  const matching = preview.now.length - quiet.length;
  const rows = quiet.length > QUIET_SHOWN ? preview.now.filter((row) => row.state !== 'quiet') : preview.now;
  const texts = useSeriesNames()(rows.map(({ labels }) => labels));
  const criticalOnes = new Set(
    critical?.now.flatMap(({ state, labels }) =>
      state === 'firing' ? labelText({ ...labels, severity }) : [],
    ),
  );
  return (
    <>
      <SectionHead
        title={t('ui.rules.result')}
        note={t(isAlert ? 'ui.rules.result-note' : 'ui.rules.result-record-note', {
          matching,
          count: preview.now.length,
          elapsedMs: Math.max(1, Math.round(preview.elapsedMs)),
        })}
      >
        <span className="ml-auto">{action}</span>
      </SectionHead>
      {preview.now.length === 0 ? (
        <p className="text-ink-2" data-testid="result-quiet">
          {preview.missing.length > 0 && (
            <b className="block wrap-anywhere text-suspect-ink">{preview.missing.map(write).join(' ')}</b>
          )}
          {t(
            isAlert
              ? preview.missing.length > 0
                ? 'ui.rules.never'
                : 'ui.rules.nothing'
              : 'ui.rules.nothing-recorded',
          )}
        </p>
      ) : (
        <table className="grid-table" data-testid="result-now">
          <TableHead
            columns={[
              'ui.state',
              'ui.rules.series',
              ['ui.rules.value', 'num'],
              ...(isAlert ? ([['ui.rules.would-fire', 'num']] as const) : []),
            ]}
          />
          <tbody>
            {rows.slice(0, shown).map((row, i) => (
              <Row
                key={labelText(row.labels)}
                row={row}
                text={texts[i] ?? ''}
                isAlert={isAlert}
                unit={unit}
                isCritical={
                  severity === 'critical' || criticalOnes.has(labelText({ ...row.labels, severity }))
                }
              />
            ))}
            {quiet.length > QUIET_SHOWN && <QuietRow rows={quiet} unit={unit} />}
          </tbody>
        </table>
      )}
      {rows.length > shown && (
        <button type="button" className="note min-h-6 underline" onClick={() => setShown(shown + MORE)}>
          {t('embed.more', { count: rows.length - shown })}
        </button>
      )}
      {preview.warnings.map((warning) => (
        <p key={warning} className="mt-2 text-12 text-suspect-ink">
          {warning}
        </p>
      ))}
    </>
  );
};
