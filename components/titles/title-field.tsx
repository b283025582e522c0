import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { MAX_TITLE_LENGTH } from '#lib/model/titles.ts';

/** @param id what is shown without a title */
export const TitleField = ({
  id,
  value,
  onChange,
}: {
  id: string;
  value: string;
  onChange: (title: string) => void;
}) => (
  <Field label={useTranslations()('titles.title')}>
    <input
      className="field"
      dir="auto"
      maxLength={MAX_TITLE_LENGTH}
      placeholder={id}
      value={value}
      onChange={({ target }) => onChange(target.value)}
    />
  </Field>
);
