import { Field } from '#components/marks/field.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';

/** Chooses the clusters and jobs that a target needs. Shows nothing while there are no others. */
export const DependencyField = ({
  name,
  value = [],
  onChange,
}: {
  name: string;
  value: readonly string[] | undefined;
  onChange: (names: string[]) => void;
}) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const others = useSnapshot().clusters.flatMap(({ id }) => (id === name || value.includes(id) ? [] : id));
  if (others.length + value.length === 0) return null;
  return (
    <div className="grid gap-1.5">
      <Field label={t('ui.watch.depends-on')}>
        <select className="field" value="" onChange={({ target }) => onChange([...value, target.value])}>
          <option value="">{t('ui.watch.add-dependency')}</option>
          {others.map((id) => (
            <option key={id} value={id}>
              {nameOf('cluster', id)}
            </option>
          ))}
        </select>
      </Field>
      {value.map((id) => (
        <label key={id} className="flex items-center gap-2">
          <input type="checkbox" checked onChange={() => onChange(value.filter((other) => other !== id))} />
          {nameOf('cluster', id)}
        </label>
      ))}
      <p className="note">{t('ui.watch.depends-on-note')}</p>
    </div>
  );
};
