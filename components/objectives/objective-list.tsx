'use client';

import { useState } from 'react';

import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { ObjectiveDto } from '#lib/alerting/objectives/api/schema.ts';

import { ObjectiveDialog } from './objective-dialog.tsx';
import { ObjectiveRow, stateOf, STATES } from './objective-row.tsx';

const REFRESH_MS = 15_000;

const Verdict = ({ objectives }: { objectives: readonly ObjectiveDto[] | undefined }) => {
  const t = useTranslations();
  if (objectives === undefined) return t('objectives.title');
  if (objectives.length === 0) return t('objectives.none');
  return t('objectives.verdict', {
    count: objectives.length,
    below: objectives.filter(({ budgetLeftPercent }) => (budgetLeftPercent ?? 0) < 0).length,
    unknown: objectives.filter(({ budgetLeftPercent }) => budgetLeftPercent === null).length,
  });
};

/** All service level objectives, the worst first. */
export const ObjectiveList = () => {
  const t = useTranslations();
  const isReadOnly = useIsReadOnly();
  const { data, error, refresh } = useRead(address('/api/objectives'), REFRESH_MS);
  const [editing, setEditing] = useState<ObjectiveDto | 'new' | null>(null);
  const objectives = data?.objectives.toSorted(
    (a, b) => STATES.indexOf(stateOf(a)) - STATES.indexOf(stateOf(b)),
  );
  return (
    <>
      <div className="flex flex-wrap items-start gap-3">
        <h1 className="verdict min-w-[min(100%,240px)] flex-1">
          <Verdict objectives={objectives} />
        </h1>
        {!isReadOnly && (
          <Button className="primary" onClick={() => setEditing('new')}>
            {t('objectives.new')}
          </Button>
        )}
      </div>
      <p className="lede mt-1 mb-4">{t('objectives.lede')}</p>
      <Failure message={error?.message} className="mb-4" />
      {data === undefined && error === undefined && <div className="skeleton h-64" />}
      <ul>
        {objectives?.map((objective) => (
          <ObjectiveRow
            key={objective.name}
            objective={objective}
            onEdit={isReadOnly || objective.source === 'file' ? null : () => setEditing(objective)}
          />
        ))}
      </ul>
      {editing !== null && (
        <ObjectiveDialog
          objective={editing === 'new' ? null : editing}
          onClose={() => setEditing(null)}
          onChanged={refresh}
        />
      )}
    </>
  );
};
