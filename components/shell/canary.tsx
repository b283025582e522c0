'use client';

import { Glyph } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';

import { useInstant } from './instant.tsx';
import { useSnapshot } from './live.ts';
import { useTimes } from './use-times.ts';

/** A warning that names the stage where the canary is stuck. It isn't recorded for past times. */
export const Canary = () => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  const { isPast } = useInstant();
  const { status } = useSnapshot();
  const canary = status?.canary;
  if (isPast || canary == null || now === 0) return null;
  const { deliveredAt, stuck } = canary;
  if (stuck === null) return null;
  return (
    <p role="alert" className="mb-4 flex items-baseline gap-2" data-testid="canary-stuck">
      <Glyph name="down" />
      <span>
        <b className="text-down-ink">{t(`canary.stuck.${stuck}`)}</b>{' '}
        <span className="text-ink-2">
          {deliveredAt === null ? t('canary.never') : t('canary.last', { clock: clock(deliveredAt) })}
        </span>
      </span>
    </p>
  );
};

/** When the last canary arrived. */
export const CanaryAge = () => {
  const t = useTranslations();
  const { now } = useTimes();
  const canary = useSnapshot().status?.canary;
  if (canary == null || now === 0) return null;
  const { deliveredAt } = canary;
  const seconds =
    deliveredAt === null ? null : Math.max(1, Math.floor((now - Date.parse(deliveredAt)) / 1000));
  return (
    <section className="mt-8 border-t border-line pt-3">
      <p className="font-head" data-testid="canary-age">
        {seconds === null ? t('canary.pending') : t('canary.age', { ageMs: seconds * 1000 })}
      </p>
      <p className="text-ink-2">{t('canary.about')}</p>
    </section>
  );
};
