import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';

import { SilenceDrawer } from './silence-form.tsx';
import { useAlertRights } from './use-alert-rights.ts';

/** Opens the form of a silence for some alerts, or an empty one. The past can't be silenced. */
export const SilenceButton = ({
  alerts,
  label,
}: {
  alerts: readonly Pick<AlertDto, 'labels'>[];
  label: 'silences.silence' | 'silences.new';
}) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const [matchers, setMatchers] = useState<string | null>(null);
  const { mayChangeAlerts, matchersFor } = useAlertRights();
  if (isPast || !mayChangeAlerts(alerts)) return null;
  return (
    <>
      <Button onClick={() => setMatchers(matchersFor(alerts))}>{t(label)}</Button>
      <SilenceDrawer matchers={matchers} onClose={() => setMatchers(null)} />
    </>
  );
};
