import { X } from 'lucide-react';
import useSWR from 'swr';

import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { QuantityField } from '#components/marks/quantity-field.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { formatDuration } from '#lib/model/time.ts';
import { request } from '#lib/view/client/http.ts';

import { hasWrongDuration, overrideFormOf } from './override-form.ts';
import type { OverrideForm } from './override-form.ts';

type Builtin = NonNullable<RuleDto['builtin']>;
const SEVERITIES = ['', 'critical', 'warning', 'info'] as const;
const FOR_ALL = overrideFormOf({});

/** Offers the clusters that aren't chosen yet. */
const ClusterMenu = ({
  label,
  without,
  onChoose,
}: {
  label: string;
  without: readonly string[];
  onChoose: (id: string) => void;
}) => {
  const nameOf = useNameOf();
  const others = useSnapshot().clusters.filter(({ id }) => !without.includes(id));
  return (
    others.length > 0 && (
      <select
        className="select w-52 max-w-full"
        aria-label={label}
        value=""
        onChange={({ target }) => onChoose(target.value)}
      >
        <option value="">{label}</option>
        {others.map(({ id }) => (
          <option key={id} value={id}>
            {nameOf('cluster', id)}
          </option>
        ))}
      </select>
    )
  );
};

const Override = ({
  form,
  usual,
  note,
  change,
}: {
  form: OverrideForm;
  /** What empty fields mean. */
  usual: Pick<OverrideForm, 'forText' | 'threshold'> & { readonly unit: string };
  note?: string;
  /** Absent: it can't be edited. */
  change?: ((part: Partial<OverrideForm>) => void) | undefined;
}) => {
  const t = useTranslations();
  const { data } = useSWR('receiver-choices', () =>
    request('post /api/routing/preview', { body: { alerts: [{}] } }),
  );
  const { clusters } = form;
  return (
    <fieldset
      disabled={change === undefined}
      aria-label={clusters?.join(', ') ?? t('ui.all-clusters')}
      className="min-w-0 rounded-3 border border-line-2 p-3"
    >
      <div className="mb-2 flex flex-wrap items-center gap-2 wrap-anywhere">
        {clusters === null && <b>{t('overrides.everywhere')}</b>}
        {clusters?.map((id) => (
          <b key={id} className="flex items-center">
            <Name kind="cluster" id={id} />
            {change && (
              <Button
                className="ghost"
                aria-label={t('overrides.remove', { name: id })}
                onClick={() => change({ clusters: clusters.filter((other) => other !== id) })}
              >
                <X size={14} aria-hidden="true" />
              </Button>
            )}
          </b>
        ))}
        {clusters && change && (
          <ClusterMenu
            label={t('overrides.also')}
            without={clusters}
            onChoose={(id) => change({ clusters: [...clusters, id] })}
          />
        )}
        <span className="note">{note}</span>
      </div>
      <div className="grid grid-cols-[repeat(auto-fit,minmax(110px,1fr))] gap-2">
        <Field label={t('ui.rules.for')}>
          <input
            className="field font-mono"
            value={form.forText}
            placeholder={usual.forText}
            aria-invalid={hasWrongDuration(form)}
            onChange={({ target }) => change?.({ forText: target.value })}
          />
        </Field>
        {usual.threshold !== '' && (
          <QuantityField
            label={t('builder.threshold')}
            value={form.threshold}
            unit={usual.unit}
            usual={usual.threshold}
            onChange={(threshold) => change?.({ threshold })}
          />
        )}
        <Choice
          label={t('ui.rules.severity')}
          value={form.severity}
          options={SEVERITIES.map(
            (each) => [each, t(each === '' ? 'overrides.unchanged' : `ui.rules.${each}`)] as const,
          )}
          onChange={(severity) => change?.({ severity })}
        />
        <Choice
          label={t('ui.rules.notify')}
          value={form.receiver}
          options={[...new Set(['', ...(data?.choices ?? []), form.receiver])].map(
            (name) => [name, name || t('overrides.unchanged')] as const,
          )}
          onChange={(receiver) => change?.({ receiver })}
        />
      </div>
      {hasWrongDuration(form) && <p className="mt-1 text-12 text-suspect-ink">{t('ui.rules.span-wrong')}</p>}
    </fieldset>
  );
};

/** Tunes a built-in rule, for all clusters and for some. */
export const Overrides = ({
  builtin,
  unit,
  forms,
  onChange,
}: {
  builtin: Builtin;
  /** Of its threshold. */
  unit: string;
  forms: readonly OverrideForm[];
  /** Null: they can't be edited. */
  onChange: ((forms: readonly OverrideForm[]) => void) | null;
}) => {
  const t = useTranslations();
  const own = forms.some(({ clusters }) => clusters === null) ? forms : [FOR_ALL, ...forms];
  const general = [...builtin.given.map(overrideFormOf), ...own].filter(({ clusters }) => clusters === null);
  const usual = {
    unit,
    forText: general.findLast(({ forText }) => forText !== '')?.forText ?? formatDuration(builtin.forMs),
    threshold:
      general.findLast(({ threshold }) => threshold !== '')?.threshold ?? String(builtin.threshold ?? ''),
  };
  return (
    <div className="mb-3 grid grid-cols-1 gap-2" data-testid="overrides">
      {builtin.given.map((override, i) => (
        <Override
          key={i}
          form={overrideFormOf(override)}
          usual={usual}
          note={t('overrides.from', {
            from: override.from,
            hasTime: override.timeLeftSeconds === undefined ? 'no' : 'yes',
            leftMs: 1000 * (override.timeLeftSeconds ?? 0),
          })}
        />
      ))}
      {own.map((form, i) => (
        <Override
          key={i}
          form={form}
          usual={usual}
          change={
            onChange === null
              ? undefined
              : (part) =>
                  onChange(own.with(i, { ...form, ...part }).filter(({ clusters }) => clusters?.length !== 0))
          }
        />
      ))}
      {onChange !== null && (
        <div className="flex flex-wrap justify-between gap-2">
          {builtin.isPerCluster && (
            <ClusterMenu
              label={t('overrides.add')}
              without={[]}
              onChoose={(id) => onChange([...own, { ...FOR_ALL, clusters: [id] }])}
            />
          )}
          <Button disabled={forms.length === 0} onClick={() => onChange([])}>
            {t('overrides.reset')}
          </Button>
        </div>
      )}
    </div>
  );
};
