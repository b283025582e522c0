import { Field } from './field.tsx';

const LONG = 200;

/** A form field with a list of values to choose from. */
export const Choice = <Value extends string>({
  label,
  value,
  options,
  onChange,
}: {
  label: string;
  value: Value;
  options: readonly (readonly [value: Value, text: string])[];
  onChange: (value: Value) => void;
}) => (
  <Field label={label}>
    <select
      // A browser takes many seconds to add thousands of options one by one to a list that it already shows.
      key={options.length > LONG ? 'long' : 'short'}
      className="select min-w-0"
      value={value}
      onChange={({ target }) => {
        const chosen = options.find(([each]) => each === target.value);
        if (chosen !== undefined) onChange(chosen[0]);
      }}
    >
      {options.map(([each, text]) => (
        <option key={each} value={each}>
          {text}
        </option>
      ))}
    </select>
  </Field>
);
