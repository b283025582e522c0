import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';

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
