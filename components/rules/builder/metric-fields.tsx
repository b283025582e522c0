import { X } from 'lucide-react';
import { useId } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { AGGREGATIONS, MATCH_OPS, selectorOf } from '#lib/model/rules/condition.ts';
import type { MetricSubject, Selection } from '#lib/model/rules/condition.ts';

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

/** A metric with filters on its labels. The children stand beside its name. */
const SelectionFields = ({
  label,
  selection: { metric, filters },
  onChange,
  children,
}: {
  label: string;
  selection: Selection;
  onChange: (selection: Selection) => void;
  children?: React.ReactNode;
}) => {
  const t = useTranslations();
  const selector = useDebounced(metric === '' ? null : selectorOf(metric));
  return (
    <div className="grid gap-2" role="group" aria-label={label}>
      <div
        className={`grid items-end gap-2 *:min-w-0 ${children === undefined ? 'sm:grid-cols-[1fr_auto]' : 'sm:grid-cols-[2fr_1fr_auto]'}`}
      >
        <Suggesting
          label={label}
          value={metric}
          among={useLabelValues('__name__', '')}
          onChange={(name) => onChange({ metric: name.trim(), filters })}
        />
        {children}
        <Button onClick={() => onChange({ metric, filters: [...filters, { name: '', op: '=', value: '' }] })}>
          {t('builder.add-filter')}
        </Button>
      </div>
      {filters.map((filter, i) => (
        <Filter
          key={i}
          filter={filter}
          selector={selector}
          onChange={(...next) => onChange({ metric, filters: filters.toSpliced(i, 1, ...next) })}
        />
      ))}
    </div>
  );
};

interface Props {
  readonly subject: MetricSubject;
  readonly onChange: (subject: MetricSubject) => void;
}

const AggregationFields = ({ subject, onChange }: Props) => {
  const t = useTranslations();
  const { metric, filters, aggregation, by, whole } = subject;
  const names = useLabelValues(null, useDebounced(metric === '' ? null : selectorOf(metric)));
  return (
    <div className="grid grid-cols-2 gap-x-3 *:min-w-0">
      <Choice
        label={t('builder.combine')}
        value={whole === null ? aggregation : 'share'}
        options={(['', ...AGGREGATIONS, 'share'] as const).map(
          (how) => [how, t('builder.combined', { how })] as const,
        )}
        onChange={(how) =>
          onChange(
            how === 'share'
              ? // The last filter usually picks the part, such as the errors among all requests.
                { ...subject, aggregation: 'sum', whole: { metric, filters: filters.slice(0, -1) } }
              : { ...subject, aggregation: how, by: how === '' ? [] : by, whole: null },
          )
        }
      />
      {aggregation !== '' && (
        <Choice
          label={t('builder.by')}
          value={by.join(', ')}
          options={[...new Set(['', ...names.filter((name) => /^(?!__)\w+$/.test(name)), by.join(', ')])].map(
            (name) => [name, name || t('builder.by-none')] as const,
          )}
          onChange={(name) => onChange({ ...subject, by: name === '' ? [] : name.split(', ') })}
        />
      )}
    </div>
  );
};

/** Any metric, as a value or a rate, for each series or combined. */
export const MetricFields = ({ subject, onChange }: Props) => {
  const t = useTranslations();
  const { metric, window, whole } = subject;
  return (
    <div className="col-span-full grid gap-2">
      <SelectionFields
        label={t('builder.metric')}
        selection={subject}
        // The value of a counter only grows.
        onChange={(next) =>
          onChange({
            ...subject,
            ...next,
            window: window || (next.metric !== metric && next.metric.endsWith('_total') ? '5m' : ''),
          })
        }
      >
        <Choice
          label={t('builder.reading')}
          value={window}
          options={[...new Set([...WINDOWS, window])].map(
            (each) => [each, each === '' ? t('builder.plain') : t('builder.rate', { window: each })] as const,
          )}
          onChange={(chosen) => onChange({ ...subject, window: chosen })}
        />
      </SelectionFields>
      <AggregationFields subject={subject} onChange={onChange} />
      {whole !== null && (
        <SelectionFields
          label={t('builder.whole')}
          selection={whole}
          onChange={(next) => onChange({ ...subject, whole: next })}
        />
      )}
    </div>
  );
};
