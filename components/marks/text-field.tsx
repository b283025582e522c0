import { useId } from 'react';

import { Field } from './field.tsx';

/** A text field below its label, with its error. */
export const TextField = ({
  label,
  error,
  value,
  onChange,
  rows = 1,
  isMono = true,
  readOnly = false,
  placeholder,
}: {
  label: string;
  error: string | undefined;
  value: string;
  onChange: (text: string) => void;
  rows?: number;
  isMono?: boolean;
  readOnly?: boolean;
  placeholder?: string;
}) => {
  const note = useId();
  const shared = {
    className: `field ${isMono ? 'font-mono' : ''}`,
    value,
    readOnly,
    placeholder,
    'aria-invalid': error !== undefined,
    'aria-describedby': error === undefined ? undefined : note,
    onChange: (event: { target: { value: string } }) => onChange(event.target.value),
  };
  return (
    <Field label={label}>
      {rows === 1 ? <input {...shared} /> : <textarea rows={rows} {...shared} />}
      {error !== undefined && (
        <span id={note} className="text-12 text-suspect-ink">
          {error}
        </span>
      )}
    </Field>
  );
};
