import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { AddButton } from '#components/settings/add-button.tsx';
import { EditTargetButton } from '#components/settings/edit-target-button.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import type { SignalSubject } from '#lib/model/rules/condition.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';
import { address } from '#lib/view/api.ts';

const MAX_OFFERED = 5;

const WriteCheckOffer = ({ cluster }: { cluster: string }) => {
  const t = useTranslations();
  const { data, refresh } = useRead(address('/api/targets'));
  if (data === undefined) return null;
  const own = data.targets.filter(({ name }) => cluster === '' || name === cluster);
  const able = own.filter(({ writesBy }) => writesBy !== undefined);
  if (able.length === 0)
    return (
      <p className="text-ink-2">
        {t(own.length > 0 && cluster !== '' ? 'builder.write-check.none' : 'builder.write-check.file')}
      </p>
    );
  if (able.some(({ writeCheck }) => writeCheck))
    return <p className="text-ink-2">{t('builder.write-check.waiting')}</p>;
  return [...new Map(able.map((target) => [target.name, target])).values()]
    .slice(0, MAX_OFFERED)
    .map((target) => (
      <EditTargetButton
        key={target.id}
        target={target}
        label={t('builder.write-check.turn-on', { cluster: target.name })}
        proposed={{ writeCheck: true }}
        onSaved={refresh}
      />
    ));
};

/** Offers to set up what a signal without values needs. */
export const SignalSetup = ({ subject }: { subject: SignalSubject }) => {
  const { needs } = SIGNALS[subject.signal];
  if (useIsReadOnly() || needs === undefined || needs === 'forecast') return null;
  return (
    <div className="mt-2 flex flex-wrap gap-2" data-testid="signal-setup">
      {needs === 'write-check' ? <WriteCheckOffer cluster={subject.scope} /> : <AddButton />}
    </div>
  );
};
