import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';
import { NumberField } from '#components/marks/quantity-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { WatchRequestDto } from '#lib/targets/api/schema.ts';

import { PairsField } from './pairs-field.tsx';

export type HttpSettings = Pick<
  WatchRequestDto,
  'method' | 'bodyContains' | 'bodyMatches' | 'bodyJson' | 'maxResponseMs'
>;

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'OPTIONS'] as const;

/** The method of an HTTP check and the conditions on its response, folded away unless there are some. */
export const HttpFields = ({
  value,
  onChange,
}: {
  value: HttpSettings;
  onChange: (change: HttpSettings) => void;
}) => {
  const t = useTranslations();
  const { method = 'GET', bodyContains = '', bodyMatches = '', bodyJson = {}, maxResponseMs = 0 } = value;
  const [startsOpen] = useState(
    [method !== 'GET', bodyContains, bodyMatches, Object.keys(bodyJson).length, maxResponseMs].some(Boolean),
  );
  return (
    <details open={startsOpen}>
      <summary className="cursor-pointer text-ink-2">{t('ui.watch.conditions')}</summary>
      <div className="mt-3 grid gap-3">
        <Field label={t('ui.watch.method')}>
          <select
            className="field"
            value={method}
            onChange={(event) => onChange({ method: METHODS[event.target.selectedIndex] })}
          >
            {METHODS.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </Field>
        <Field label={t('ui.watch.contains')}>
          <input
            className="field font-mono"
            value={bodyContains}
            onChange={(event) => onChange({ bodyContains: event.target.value })}
          />
        </Field>
        <Field label={t('ui.watch.matches')}>
          <input
            className="field font-mono"
            value={bodyMatches}
            onChange={(event) => onChange({ bodyMatches: event.target.value })}
          />
        </Field>
        <PairsField
          label={t('ui.watch.json')}
          example="db.status: UP"
          initial={bodyJson}
          onChange={(pairs) => onChange({ bodyJson: pairs })}
        />
        <NumberField
          label={t('ui.watch.within')}
          unit="ms"
          isUnitInLabel
          value={maxResponseMs || null}
          onChange={(ms) => onChange({ maxResponseMs: ms ?? 0 })}
        />
      </div>
    </details>
  );
};
