import dynamic from 'next/dynamic';
import { useState } from 'react';
import useSWR from 'swr';

import { ForEditors } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useBetween, useTranslations } from '#components/translations.tsx';
import type { AudienceDto, ReceiverFormDto } from '#lib/alerting/receivers/api/schema.ts';
import type { PreviewDto } from '#lib/alerting/rules/api/schema.ts';
import { RECEIVER_LABEL } from '#lib/model/alerts/receiver-label.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { request } from '#lib/view/client/http.ts';

const ReceiverForm = dynamic(
  async () => (await import('#components/settings/receiver-form.tsx')).ReceiverForm,
  {
    loading: () => <div className="skeleton h-64" />,
  },
);

const MAX_SERIES = 500;

/** What is true of a rule's alerts. */
interface Routed extends AudienceDto {
  readonly total: number;
  readonly chosen: string | undefined;
}

const readRouted = async ([, alerts]: [string, Labels[]]): Promise<Routed> => ({
  ...(await request('post /api/routing/preview', { body: { alerts } })),
  total: alerts.length,
  chosen: alerts[0]?.[RECEIVER_LABEL],
});

/** Null asks nothing. */
const useRouted = (alerts: Labels[] | null) =>
  useSWR<Routed, Error>(alerts && ['/api/routing/preview', alerts], readRouted, { keepPreviousData: true });

/** @param isComplete whether all labels of all alerts are known */
const Audience = ({ routed, isComplete }: { routed: Routed; isComplete: boolean }) => {
  const t = useTranslations();
  const between = useBetween();
  const { receivers, choices, unrouted, forwardsAlerts, total, chosen } = routed;
  if (choices.length === 0 && !forwardsAlerts)
    return <span className="text-suspect-ink">{t('ui.receivers-missing')}</span>;
  const names = receivers.map(({ name, alerts, escalateAfterMs, isScheduled }) => {
    const limits = [
      alerts < total && t('ui.rules.notify.some', { count: alerts, total }),
      escalateAfterMs > 0 && t('ui.rules.notify.escalated', { spanMs: escalateAfterMs }),
      isScheduled && t('ui.rules.notify.scheduled'),
    ].filter(Boolean);
    return limits.length === 0 ? name : `${name} (${limits.join(', ')})`;
  });
  const isDirect = choices.includes(chosen ?? '');
  const isUnknown = chosen !== undefined && !isDirect;
  const isLost = unrouted > 0 && !forwardsAlerts;
  return (
    <span className={isUnknown || isLost ? 'text-suspect-ink' : ''}>
      {[
        isUnknown && t('ui.rules.notify.unknown', { name: chosen }),
        names.length > 0 && t('ui.rules.notify.goes', { names: names.join(', ') }),
        isLost &&
          (unrouted === total
            ? t('ui.rules.notify.nobody')
            : t('ui.rules.notify.unrouted', { count: unrouted, total })),
        forwardsAlerts && t('ui.rules.notify.forwarded'),
        !isComplete && !isDirect && t('ui.rules.notify.partial'),
      ]
        .filter(Boolean)
        .join(between)}
    </span>
  );
};

/** Chooses or creates the receiver of a rule, and says whom its alerts would reach. */
export const NotifyField = ({
  chosen,
  labels,
  hasCritical,
  preview,
  forms,
  readOnly,
  choose,
}: {
  /** Empty: the routes decide. */
  chosen: string;
  /** What the rule adds to the labels of each series. */
  labels: Labels;
  /** Whether it has a critical threshold. Past that, the receivers of its warnings get nothing unless they take those alerts too. */
  hasCritical: boolean;
  preview: PreviewDto | undefined;
  forms: readonly ReceiverFormDto[];
  readOnly: boolean;
  choose: (receiver: string) => void;
}) => {
  const t = useTranslations();
  const [isAdding, setAdding] = useState(false);
  const series = preview?.now ?? [];
  const alerts = useDebounced(
    series.length === 0
      ? [labels]
      : series.slice(0, MAX_SERIES).map((each) => ({ ...each.labels, ...labels })),
  );
  const { data, error } = useRouted(alerts);
  const critical = useRouted(
    hasCritical ? alerts.map((each) => ({ ...each, severity: 'critical' })) : null,
  ).data;
  const choices = data?.choices ?? [];
  const isComplete =
    series.length === alerts.length && !Object.values(labels).some((text) => text.includes('{{'));
  return (
    <>
      <div className="grid grid-cols-[minmax(0,1fr)_auto] content-start items-end gap-2 max-sm:col-span-full">
        <Field label={t('ui.rules.notify')}>
          <select
            className="field min-w-0"
            value={chosen}
            disabled={readOnly}
            aria-describedby="audience"
            onChange={({ target }) => choose(target.value)}
          >
            {[...new Set(['', ...choices, chosen])].map((name) => (
              <option key={name} value={name}>
                {name === '' ? t('ui.rules.notify.routed') : name}
              </option>
            ))}
          </select>
        </Field>
        {!readOnly && (
          <ForEditors>
            <Button onClick={() => setAdding(true)}>{t('ui.receiver.add')}</Button>
          </ForEditors>
        )}
      </div>
      <p
        id="audience"
        className="col-span-full min-h-[18px] text-12 text-ink-2 wrap-anywhere"
        data-testid="audience"
      >
        {error === undefined
          ? data && <Audience routed={data} isComplete={isComplete} />
          : `${t('ui.failed')}: ${error.message}`}
        {hasCritical && critical !== undefined && JSON.stringify(critical) !== JSON.stringify(data) && (
          <span className="block">
            {t('ui.rules.notify.if-critical')} <Audience routed={critical} isComplete />
          </span>
        )}
      </p>
      <Overlay open={isAdding} onClose={() => setAdding(false)} title={t('ui.receiver.add')} shape="drawer">
        <ReceiverForm
          forms={forms}
          receiver={null}
          takenNames={choices}
          onSaved={(name) => {
            setAdding(false);
            choose(name);
          }}
        />
      </Overlay>
    </>
  );
};
