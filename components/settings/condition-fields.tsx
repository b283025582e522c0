import { X } from 'lucide-react';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isAmong, NUMBER_TESTS, PRESENCE_TESTS, TESTS } from '#lib/model/targets/condition.ts';
import type { Condition, Test } from '#lib/model/targets/condition.ts';

/** What a condition can be about, and the keys that say so. */
const SUBJECTS = {
  json: (name: string) => ({ json: name }),
  body: () => ({}),
  header: (name: string) => ({ header: name }),
  jsonLength: (name: string) => ({ json: name, length: true }),
  bodyLength: () => ({ length: true }),
  headerLength: (name: string) => ({ header: name, length: true }),
} as const;
type Subject = keyof typeof SUBJECTS;
const SUBJECT_NAMES = ['json', 'body', 'header', 'jsonLength', 'bodyLength', 'headerLength'] as const;

const subjectOf = ({ json, header, length }: Condition): Subject => {
  const part = json === undefined ? (header === undefined ? 'body' : 'header') : 'json';
  return length === true ? `${part}Length` : part;
};

const ConditionRow = ({
  condition,
  onChange,
}: {
  condition: Condition;
  /** Null: it is removed. */
  onChange: (next: Condition | null) => void;
}) => {
  const t = useTranslations();
  const name = condition.json ?? condition.header;
  const now = {
    subject: subjectOf(condition),
    name: name ?? '',
    test: condition.test,
    value: String(condition.value ?? ''),
    optional: condition.optional === true,
  };
  const change = (part: Partial<typeof now>): void => {
    const next = { ...now, ...part };
    const optional = next.optional && !next.subject.startsWith('body') && { optional: true };
    const value = isAmong(PRESENCE_TESTS, next.test) ? {} : { value: next.value, ...optional };
    onChange({ ...SUBJECTS[next.subject](next.name), test: next.test, ...value });
  };
  const input = { className: 'field min-w-0 font-mono', spellCheck: false };
  const isEquality = (test: Test): boolean => test === 'equals' || test === 'not_equals';
  return (
    <li className="flex items-start gap-1 border-t border-line pt-2">
      <div className="grid min-w-0 grow grid-cols-2 gap-2">
        <select
          className="field min-w-0"
          aria-label={t('check.condition.subject')}
          value={now.subject}
          onChange={({ target }) => change({ subject: SUBJECT_NAMES[target.selectedIndex] ?? 'json' })}
        >
          {SUBJECT_NAMES.map((each) => (
            <option key={each} value={each}>
              {t(`check.subject.${each}`)}
            </option>
          ))}
        </select>
        {name !== undefined && (
          <input
            {...input}
            required
            aria-label={t('check.condition.name')}
            placeholder={condition.json === undefined ? 'Content-Type' : 'checks.0.status'}
            value={name}
            onChange={({ target }) => change({ name: target.value })}
          />
        )}
        <select
          className="field col-start-1 min-w-0"
          aria-label={t('check.condition.test')}
          value={now.test}
          onChange={({ target }) => change({ test: TESTS[target.selectedIndex] ?? 'exists' })}
        >
          {TESTS.map((each) => (
            <option key={each} value={each}>
              {t(`check.test.${each}`)}
            </option>
          ))}
        </select>
        {!isAmong(PRESENCE_TESTS, now.test) && (
          <input
            {...input}
            required={!isEquality(now.test)}
            inputMode={isAmong(NUMBER_TESTS, now.test) ? 'decimal' : 'text'}
            aria-label={t('check.condition.value')}
            value={now.value}
            onChange={({ target }) => change({ value: target.value })}
          />
        )}
        {name !== undefined && !isAmong(PRESENCE_TESTS, now.test) && (
          <label className="col-span-2 flex items-center gap-2">
            <input
              type="checkbox"
              checked={now.optional}
              onChange={({ target }) => change({ optional: target.checked })}
            />
            {t('check.condition.optional')}
          </label>
        )}
      </div>
      <Button className="ghost" aria-label={t('check.condition.remove')} onClick={() => onChange(null)}>
        <X size={14} aria-hidden="true" />
      </Button>
    </li>
  );
};

/** The conditions on an HTTP response, each as a row that reads like a sentence. */
export const ConditionFields = ({
  label,
  value,
  onChange,
}: {
  label: string;
  value: readonly Condition[];
  onChange: (conditions: readonly Condition[]) => void;
}) => (
  <>
    {value.length > 0 && (
      <ul className="grid gap-2">
        {value.map((condition, i) => (
          <ConditionRow
            // oxlint-disable-next-line react/no-array-index-key -- a row has no state, and no id
            key={i}
            condition={condition}
            onChange={(next) => onChange(next === null ? value.toSpliced(i, 1) : value.with(i, next))}
          />
        ))}
      </ul>
    )}
    <Button className="justify-self-start" onClick={() => onChange([...value, { json: '', test: 'exists' }])}>
      {label}
    </Button>
  </>
);
