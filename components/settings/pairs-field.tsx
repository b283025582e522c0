import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';

type Pairs = Record<string, string>;

const parsePairs = (text: string): Pairs =>
  Object.fromEntries(
    text
      .split('\n')
      .filter((line) => line.trim() !== '')
      .map((line) => {
        const [name = '', ...value] = line.split(':');
        return [name.trim(), value.join(':').trim()];
      }),
  );

/** A field with one `name: value` on each line. */
export const PairsField = ({
  label,
  example,
  initial = {},
  onChange,
}: {
  label: string;
  example: string;
  initial: Pairs | undefined;
  onChange: (pairs: Pairs) => void;
}) => {
  const [text, setText] = useState(() =>
    Object.entries(initial)
      .map((pair) => pair.join(': '))
      .join('\n'),
  );
  return (
    <Field label={label}>
      <textarea
        className="field min-h-14 font-mono text-12"
        rows={2}
        placeholder={example}
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          onChange(parsePairs(event.target.value));
        }}
      />
    </Field>
  );
};
