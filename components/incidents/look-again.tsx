import { useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

/** A look takes a few seconds at most. */
const ASKING_MS = 4000;

/** Asks the members of an open incident again. */
export const LookAgain = ({ incident, refresh }: { incident: IncidentPageDto; refresh: () => void }) => {
  const t = useTranslations();
  const { id, state, clusters } = incident;
  const { isPast } = useInstant();
  const now = useNow();
  const mayAsk = useRights().mayChange(clusters.map((cluster) => cluster.id));
  const [busy, setBusy] = useState({ until: 0, isAsking: false });
  if (state !== 'open' || isPast || !mayAsk) return null;
  const ask = (): void =>
    void request('post /api/incidents/{incident}/look-again', { incident: id }).then(({ waitMs }) => {
      setBusy({ until: now + (waitMs || ASKING_MS), isAsking: waitMs === 0 });
      refresh();
    }, showFailure);
  const seconds = Math.ceil((busy.until - now) / 1000);
  return (
    <span className="flex items-center gap-2 text-ink-3">
      <span role="status">
        {seconds > 0 && (busy.isAsking ? t('found.asking') : t('found.wait', { seconds }))}
      </span>
      <Button onClick={ask} disabled={seconds > 0}>
        {t('found.look-again')}
      </Button>
    </span>
  );
};
