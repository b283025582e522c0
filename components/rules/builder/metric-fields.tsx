import { X } from 'lucide-react';
import { useId } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { MATCH_OPS, selectorOf } from '#lib/view/rule-builder/condition.ts';
import type { MetricSubject } from '#lib/view/rule-builder/condition.ts';

import { useLabelValues } from './use-label-values.ts';

const MAX_SUGGESTIONS = 100;
const WINDOWS = ['', '1m', '5m', '1h'];
const MATCH_WORDS = { '=': 'is', '!=': 'not', '=~': 'like', '!~': 'unlike' };

const Suggesting = ({
  label,
  value,
  among,
  onChange,
}: {
  label: string;
  value: string;
  among: readonly string[];
  onChange: (text: string) => void;
}) => {
  const list = useId();
  return (
    <div>
      <Field label={label}>
        <input
          className="field font-mono"
          list={list}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
      </Field>
      <datalist id={list}>
        {among
          .filter((each) => each !== '__name__' && each.includes(value))
          .slice(0, MAX_SUGGESTIONS)
          .map((each) => (
            <option key={each}>{each}</option>
          ))}
      </datalist>
    </div>
  );
};

const Filter = ({
  filter,
  selector,
  onChange,
}: {
  filter: Matcher;
  selector: string | null;
  onChange: (...filters: Matcher[]) => void;
}) => {
  const t = useTranslations();
  const names = useLabelValues(null, selector);
  const values = useLabelValues(filter.name, names.includes(filter.name) ? selector : null);
  return (
    <div className="grid grid-cols-[1fr_1fr_1fr_auto] items-end gap-2 *:min-w-0">
      <Suggesting
        label={t('builder.label')}
        value={filter.name}
        among={names}
        onChange={(name) => onChange({ ...filter, name: name.trim() })}
      />
      <Choice
        label={t('builder.operator')}
        value={filter.op}
        options={MATCH_OPS.map((op) => [op, t('builder.match', { op: MATCH_WORDS[op] })] as const)}
        onChange={(op) => onChange({ ...filter, op })}
      />
      <Suggesting
        label={t('ui.rules.value')}
        value={filter.value}
        among={values}
        onChange={(value) => onChange({ ...filter, value })}
      />
      <Button className="ghost" aria-label={t('builder.remove-filter')} onClick={() => onChange()}>
        <X size={14} aria-hidden="true" />
      </Button>
    </div>
  );
};

/** Any metric, with filters on its labels, as a value or a rate. */
export const MetricFields = ({
  subject,
  onChange,
}: {
  subject: MetricSubject;
  onChange: (subject: MetricSubject) => void;
}) => {
  const t = useTranslations();
  const { metric, filters, window } = subject;
  const selector = useDebounced(metric === '' ? null : selectorOf(metric));
  return (
    <div className="col-span-full grid gap-2">
      <div className="grid items-end gap-2 *:min-w-0 sm:grid-cols-[2fr_1fr_auto]">
        <Suggesting
          label={t('builder.metric')}
          value={metric}
          among={useLabelValues('__name__', '')}
          // The value of a counter only grows.
          onChange={(name) =>
            onChange({
              ...subject,
              metric: name.trim(),
              window: window || (name.endsWith('_total') ? '5m' : ''),
            })
          }
        />
        <Choice
          label={t('builder.reading')}
          value={window}
          options={[...new Set([...WINDOWS, window])].map(
            (each) => [each, each === '' ? t('builder.plain') : t('builder.rate', { window: each })] as const,
          )}
          onChange={(chosen) => onChange({ ...subject, window: chosen })}
        />
        <Button
          onClick={() => onChange({ ...subject, filters: [...filters, { name: '', op: '=', value: '' }] })}
        >
          {t('builder.add-filter')}
        </Button>
      </div>
      {filters.map((filter, i) => (
        <Filter
          key={i}
          filter={filter}
          selector={selector}
          onChange={(...next) => onChange({ ...subject, filters: filters.toSpliced(i, 1, ...next) })}
        />
      ))}
    </div>
  );
};
