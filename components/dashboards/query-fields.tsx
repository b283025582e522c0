import dynamic from 'next/dynamic';
import { X } from 'lucide-react';

import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { refOf } from '#lib/dashboards/panel-data.ts';

const PromqlField = dynamic(() => import('#components/promql/promql-field.tsx'), {
  ssr: false,
  loading: () => <div className="skeleton h-[38px]" />,
});

/** The queries of a panel, each of which has a `ref`. */
export const QueryFields = ({
  queries,
  onChange,
}: {
  queries: Panel['queries'];
  onChange: (queries: Panel['queries']) => void;
}) => {
  const t = useTranslations();
  const free = Array.from({ length: queries.length + 1 }, (_, i) => refOf(i)).find((name) =>
    queries.every(({ ref }) => ref !== name),
  );
  return (
    <>
      {queries.map((query, i) => {
        const letter = query.ref ?? '';
        const label = t('explore.expression', { letter });
        const change = (part: Partial<typeof query>): void =>
          onChange(queries.with(i, { ...query, ...part }));
        return (
          <div
            key={letter}
            className="grid grid-cols-[minmax(0,1fr)_auto_auto] items-end gap-2 border-t border-line pt-3"
          >
            <div className="col-span-3">
              {query.language === 'logql' ? (
                <TextField
                  label={label}
                  error={undefined}
                  value={query.expr}
                  onChange={(expr) => change({ expr })}
                />
              ) : (
                <PromqlField
                  initial={query.expr}
                  onChange={(expr) => change({ expr })}
                  fault={null}
                  label={label}
                  hint="rate(process_cpu_seconds_total[$__rate_interval])"
                />
              )}
            </div>
            <Field label={t('dashboards.legend', { letter })}>
              <input
                className="field font-mono"
                placeholder="{{instance}}"
                value={query.legend}
                onChange={({ target }) => change({ legend: target.value })}
              />
            </Field>
            <Choice
              label={t('dashboards.language', { letter })}
              value={query.language ?? 'promql'}
              options={[
                ['promql', 'PromQL'],
                ['logql', 'LogQL'],
              ]}
              onChange={(language) => change({ language: language === 'logql' ? language : undefined })}
            />
            <Button
              className="ghost"
              aria-label={t('explore.remove', { letter })}
              onClick={() => onChange(queries.toSpliced(i, 1))}
            >
              <X size={14} aria-hidden="true" />
            </Button>
          </div>
        );
      })}
      <Button
        className="justify-self-start"
        onClick={() =>
          onChange([...queries, { expr: '', legend: '', ref: free, language: queries[0]?.language }])
        }
      >
        {t('dashboards.add-query')}
      </Button>
    </>
  );
};
