import { useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { StatusDto } from '#lib/status/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { showFailure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';

/** More would push the clusters off the screen. */
const SHOWN = 3;
const WARNINGS = new Set([
  'disk-low',
  'limit',
  'hub',
  'replica',
  'replicas-differ',
  'task',
  'clock',
  'metrics-copies',
]);

const Trouble = ({ trouble: { id, kind, subject, reason } }: { trouble: StatusDto['troubles'][number] }) => {
  const t = useTranslations();
  const { isEditor, isAdministrator } = useRights();
  const [isEnding, setEnding] = useState(false);
  const isWarning = WARNINGS.has(kind);
  const endBy = (change: Promise<unknown>): void => {
    setEnding(true);
    change.catch((cause: unknown) => {
      setEnding(false);
      showFailure(cause);
    });
  };
  return (
    <div className="flex items-baseline gap-2" data-testid={`trouble-${kind}`}>
      <Glyph name={isWarning ? 'degraded' : 'down'} />
      <p className="min-w-0 flex-1 [overflow-wrap:anywhere]">
        <b className={isWarning ? 'text-suspect-ink' : 'text-down-ink'}>
          {t(`trouble.${kind}`, { subject })}
        </b>{' '}
        {t(`trouble.${kind}.next`)} <span className="block text-12 text-ink-2">{reason}</span>
      </p>
      {kind === 'clock' && isAdministrator && (
        <button
          type="button"
          className="btn"
          disabled={isEnding}
          onClick={() => endBy(request('post /api/clock/confirm'))}
        >
          {t('trouble.confirm-clock')}
        </button>
      )}
      {kind !== 'clock' && isEditor && (
        <button
          type="button"
          className="btn"
          disabled={isEnding}
          onClick={() => endBy(request('delete /api/troubles/{trouble}', { trouble: id }))}
        >
          {t('trouble.dismiss')}
        </button>
      )}
    </div>
  );
};

/** What is wrong with Quorate itself, on every page until it is over or dismissed. */
export const Troubles = () => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const troubles = (useSnapshot().status?.troubles ?? []).filter(({ dismissed }) => !dismissed);
  if (isPast || troubles.length === 0) return null;
  const rows = troubles.map((trouble) => <Trouble key={trouble.id} trouble={trouble} />);
  return (
    <div role="alert" className="mb-6 grid gap-2">
      {rows.slice(0, SHOWN)}
      {rows.length > SHOWN && (
        <details>
          <summary className="cursor-pointer text-ink-2">
            {t('trouble.more', { count: rows.length - SHOWN })}
          </summary>
          <div className="mt-2 grid gap-2">{rows.slice(SHOWN)}</div>
        </details>
      )}
    </div>
  );
};
