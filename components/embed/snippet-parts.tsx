import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { useTranslations } from '#components/translations.tsx';

/** A text field that commits its value on Enter or when it loses focus. */
export const Typed = ({
  label,
  value,
  onCommit,
}: {
  label: string;
  value: string;
  onCommit: (value: string) => void;
}) => {
  const [text, setText] = useState(value);
  return (
    <div className="col-span-2 min-w-0">
      <Field label={label}>
        <input
          className="select font-mono"
          spellCheck={false}
          value={text}
          onChange={(event) => setText(event.target.value)}
          onBlur={() => onCommit(text)}
          onKeyDown={(event) => {
            if (event.key === 'Enter') onCommit(text);
          }}
        />
      </Field>
    </div>
  );
};

const MAX_PIXELS = 7680;

/** A field for a number of pixels. Only valid ones are passed on. @param mayFill whether `100%` is valid, too */
export const Length = ({
  label,
  value,
  least,
  mayFill = false,
  onChange,
}: {
  label: string;
  value: string;
  least: number;
  mayFill?: boolean;
  onChange: (value: string) => void;
}) => {
  const t = useTranslations();
  const [text, setText] = useState(value);
  const isValid = (typed: string): boolean =>
    (mayFill && typed === '100%') ||
    (/^\d+$/.test(typed) && Number(typed) >= least && Number(typed) <= MAX_PIXELS);
  return (
    <TextField
      label={label}
      value={text}
      isMono={false}
      error={
        isValid(text)
          ? undefined
          : t(mayFill ? 'embed.bad-width' : 'embed.bad-height', { least, most: MAX_PIXELS })
      }
      onChange={(typed) => {
        setText(typed);
        if (isValid(typed)) onChange(typed);
      }}
    />
  );
};
