import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { Ms } from '#lib/model/time.ts';

/** How often a check or a metrics endpoint is asked. It keeps what is typed, so give it a `key` to start over. */
export const IntervalField = ({ firstMs, onChange }: { firstMs: Ms; onChange: (intervalMs: Ms) => void }) => (
  <Field label={useTranslations()('ui.watch.interval')}>
    <input
      className="field w-full"
      type="number"
      required
      min={1}
      max={60}
      step="any"
      defaultValue={firstMs / 1000}
      onChange={(event) => onChange(Math.round(1000 * Number(event.target.value)))}
    />
  </Field>
);
