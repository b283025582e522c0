import { Field } from '#components/marks/field.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

export interface Vantage {
  readonly observers?: string[] | undefined;
  readonly via?: string | undefined;
}

const keyOf = ({ observers = [], via = '' }: Vantage): string => JSON.stringify([observers, via]);

/** Chooses from where a target is probed. Shows nothing without observers. */
export const VantageField = ({
  kind,
  value,
  onChange,
}: {
  kind: string;
  value: Vantage;
  onChange: (value: Vantage) => void;
}) => {
  const t = useTranslations();
  const names = useJson(address('/api/observers')).data?.observers.map(({ name }) => name) ?? [];
  if (names.length === 0 || kind === 'exporter' || kind === 'prometheus') return null;
  const all: Vantage[] = [
    {},
    ...names.map((name) => ({ observers: [name] })),
    { observers: names },
    ...names.map((via) => ({ via })),
    value,
  ];
  const choices = new Map(
    all.map((each) => [keyOf(each), { observers: each.observers ?? [], via: each.via ?? '' }]),
  );
  return (
    <Field label={t('observers.from')}>
      <select
        className="field"
        value={keyOf(value)}
        onChange={({ target }) => onChange(choices.get(target.value) ?? {})}
      >
        {[...choices].map(([key, { observers, via }]) => (
          <option key={key} value={key}>
            {via !== ''
              ? t('observers.from.only', { name: via })
              : observers.length > 0
                ? t('observers.from.also', { name: observers.join(', ') })
                : t('observers.from.here')}
          </option>
        ))}
      </select>
    </Field>
  );
};
