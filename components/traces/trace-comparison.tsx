import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';
import { Table } from '#components/marks/table.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { TraceComparisonDto } from '#lib/traces/api/schema.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

const INDENT = 12;
const MAX_INDENTS = 16;
/** Smaller differences are no news. */
const MIN_FACTOR = 1.5;
const TRACE_ID = /^[0-9a-f]{16}(?:[0-9a-f]{16})?$/i;

const Difference = ({ step: { row, ms, usualMs, share } }: { step: TraceComparisonDto['steps'][number] }) => {
  const t = useTranslations();
  const lang = useLang();
  if (row === null) return <span className="text-ink-2">{t('traces.only-there')}</span>;
  if (share === 0) return <span className="text-ink-2">{t('traces.only-here')}</span>;
  if (ms === null || usualMs === null) return <span className="text-ink-3">?</span>;
  const isSlower = ms > MIN_FACTOR * usualMs;
  return (
    <span className={isSlower ? 'font-strong text-suspect-ink' : 'text-ink-2'}>
      {ms >= usualMs && '+'}
      {preciseSpan(ms - usualMs, lang)}
    </span>
  );
};

/** The steps of a trace beside those of another one, or their usual durations. */
export const TraceComparison = ({ id }: { id: string }) => {
  const t = useTranslations();
  const lang = useLang();
  const { options, setOptions } = useOptions();
  const other = options.get('other');
  const [text, setText] = useState(other ?? '');
  const { data, error } = useJson(address('/api/traces/{trace}/comparison', { trace: id, other }), {
    keepPreviousData: true,
    revalidateOnFocus: false,
  });
  const isWrong = text !== '' && !TRACE_ID.test(text);
  const take = (typed: string): void => {
    setText(typed.trim());
    if (typed.trim() === '' || TRACE_ID.test(typed.trim())) setOptions({ other: typed.trim() });
  };
  return (
    <section data-testid="comparison">
      <div className="mb-4 flex flex-wrap items-end gap-4">
        <Field label={t('traces.compare-with')}>
          <input
            className="select w-80 font-mono"
            placeholder={t('traces.compare-hint')}
            value={text}
            aria-invalid={isWrong}
            onChange={({ target }) => take(target.value)}
          />
        </Field>
        {data !== undefined && other === null && (
          <span className="note pb-1.5">
            {data.others === 0
              ? t('traces.compared-none')
              : t('traces.compared-usual', { count: data.others })}
          </span>
        )}
      </div>
      <Failure message={error?.message} />
      {data === undefined ? (
        error === undefined && <div className="skeleton h-96" />
      ) : (
        <Table
          label={t('traces.view.comparison')}
          className="dense"
          columns={[
            'traces.step',
            ['traces.here', 'num'],
            [other === null ? 'traces.usual' : 'traces.other', 'num'],
            ['traces.difference', 'num'],
          ]}
        >
          {data.steps.map((step, i) => (
            <tr key={`${i} ${step.row}`} className={step.row === null ? 'text-ink-3' : ''}>
              <td style={{ paddingLeft: 10 + INDENT * Math.min(MAX_INDENTS, step.depth) }}>
                <b>{step.service || t('traces.unnamed')}</b> {step.name}
              </td>
              <td className="num">{step.row === null ? '–' : preciseSpan(step.ms, lang)}</td>
              <td className="num text-ink-2">{step.share === 0 ? '–' : preciseSpan(step.usualMs, lang)}</td>
              <td className="num">
                <Difference step={step} />
              </td>
            </tr>
          ))}
        </Table>
      )}
    </section>
  );
};
