import { ChevronDown } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useState } from 'react';

import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { ALL } from '#lib/dashboards/choices.ts';
import type { Menu } from '#lib/dashboards/choices.ts';
import type { Variable } from '#lib/dashboards/dashboard.ts';
import { visible } from '#lib/messages/visible.ts';

const MAX_LISTED = 200;

interface Props {
  readonly label: string;
  readonly menu: Menu;
  readonly onChange: (values: readonly string[]) => void;
}

const Several = ({ label, menu: { options, selected }, onChange }: Props) => {
  const t = useTranslations();
  const [filter, setFilter] = useState('');
  /** While the list is open. The URL follows a moment later. */
  const [ticked, setTicked] = useState(selected);
  const found = options.filter(({ text }) => text.toLowerCase().includes(filter.toLowerCase()));
  const toggle = (value: string): void => {
    const others = ticked.filter((each) => each !== value && each !== ALL && value !== ALL);
    const next = ticked.includes(value) ? others : [...others, value];
    setTicked(next);
    if (next.length > 0) onChange(next);
  };
  return (
    <Popover.Root onOpenChange={() => setTicked(selected)}>
      <Field label={label}>
        <Popover.Trigger className="btn max-w-64">
          <span className="truncate">
            {options
              .filter(({ value }) => selected.includes(value))
              .map(({ text }) => text)
              .join(', ')}
          </span>
          <ChevronDown size={12} aria-hidden="true" />
        </Popover.Trigger>
      </Field>
      <Popover.Portal>
        <Popover.Content className="tile-pop" align="start" sideOffset={4} aria-label={label}>
          <input
            className="field"
            aria-label={t('dashboards.filter')}
            placeholder={t('dashboards.filter')}
            value={filter}
            onChange={({ target }) => setFilter(target.value)}
          />
          {found.slice(0, MAX_LISTED).map(({ value, text }) => (
            <label key={value} className="flex items-center gap-2 p-1">
              <input type="checkbox" checked={ticked.includes(value)} onChange={() => toggle(value)} />
              {text}
            </label>
          ))}
          {found.length > MAX_LISTED && <p className="note">{t('dashboards.cut', { count: MAX_LISTED })}</p>}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
};

/** Chooses the values of a variable. */
export const VariableField = ({
  variable,
  menu,
  onChange,
}: Omit<Props, 'label'> & { variable: Variable }) => {
  const t = useTranslations();
  const label = variable.label || variable.name;
  const [first = ''] = menu.selected;
  if (variable.isText === true)
    return (
      <Field label={label}>
        <input
          key={first}
          className="field"
          defaultValue={first}
          onBlur={({ target }) => target.value !== first && onChange([target.value])}
          onKeyDown={({ key, currentTarget }) => key === 'Enter' && onChange([currentTarget.value])}
        />
      </Field>
    );
  const texts = new Map<string, string>(variable.hasAll || first === ALL ? [[ALL, t('dashboards.all')]] : []);
  for (const { value, text } of menu.options) texts.set(value, visible(text));
  for (const value of menu.selected) if (!texts.has(value)) texts.set(value, visible(value));
  if (variable.isMulti === true && texts.size > 0)
    return (
      <Several
        label={label}
        menu={{ ...menu, options: [...texts].map(([value, text]) => ({ value, text })) }}
        onChange={onChange}
      />
    );
  return (
    <Choice
      label={label}
      value={first}
      options={texts.size === 0 ? [['', t('dashboards.no-values')]] : [...texts]}
      onChange={(value) => onChange([value])}
    />
  );
};
