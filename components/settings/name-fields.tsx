import { Field } from '#components/marks/field.tsx';
import { TitleField } from '#components/titles/title-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isTargetName } from '#lib/model/targets/suggested-name.ts';

export interface Names {
  /** Absent: it follows from the title, or else from the address. */
  readonly name?: string;
  readonly title?: string;
}

/** The title of a new target, and its id. @param isFixed its system prescribes the id */
export const NameFields = ({
  name,
  title,
  isFixed = false,
  onChange,
}: {
  name: string;
  title: string;
  isFixed?: boolean;
  onChange: (change: Names) => void;
}) => {
  const t = useTranslations();
  const isValid = isTargetName(name);
  return (
    <div className="grid gap-1">
      <div className="grid gap-3 sm:grid-cols-2">
        <TitleField id="" value={title} onChange={(typed) => onChange({ title: typed })} />
        <Field label={t('titles.id')}>
          <input
            className="field min-w-0 font-mono"
            value={name}
            readOnly={isFixed}
            aria-invalid={!isValid}
            onChange={({ target }) => onChange({ name: target.value })}
          />
        </Field>
      </div>
      <p className={isValid ? 'note' : 'text-12 text-suspect-ink'}>
        {t(isValid ? 'titles.id-note' : 'ui.watch.name-rule')}
      </p>
    </div>
  );
};
