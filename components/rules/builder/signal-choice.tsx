import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { Subject } from '#lib/model/rules/condition.ts';
import { SIGNAL_IDS, SIGNALS } from '#lib/model/rules/signals.ts';
import { sameSignal } from '#lib/view/rule-builder/same-signal.ts';

const GROUPS = [...Map.groupBy(SIGNAL_IDS, (id) => SIGNALS[id].scope)];

/** What a rule measures. The query of a chart takes the place of the signal that measures the same. */
export const SignalChoice = ({
  subject,
  title,
  onChange,
}: {
  /** Null: nothing is chosen yet. */
  subject: Subject | null;
  /** Of the chart; empty: none. */
  title: string;
  onChange: (id: string) => void;
}) => {
  const t = useTranslations();
  const replaced = subject?.kind === 'query' && title !== '' ? sameSignal(subject.query) : undefined;
  const own = (
    <option key="query" value="query">
      {title || t('builder.signal.query')}
    </option>
  );
  return (
    <Field label={t('builder.when')}>
      <select
        className="select min-w-0"
        value={subject?.kind === 'signal' ? subject.signal : (subject?.kind ?? 'none')}
        onChange={({ target }) => onChange(target.value)}
      >
        {subject === null && <option value="none">{t('builder.signal.none')}</option>}
        {subject?.kind === 'query' && replaced === undefined && own}
        {GROUPS.map(([scope, ids]) => (
          <optgroup key={scope} label={t('builder.group', { scope })}>
            {ids.map((id) =>
              id === replaced ? (
                own
              ) : (
                <option key={id} value={id}>
                  {t(`builder.signal.${id}`)}
                </option>
              ),
            )}
          </optgroup>
        ))}
        <option value="metric">{t('builder.signal.metric')}</option>
      </select>
    </Field>
  );
};
