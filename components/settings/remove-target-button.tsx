import { useState } from 'react';
import { toast } from 'sonner';

import { Button } from '#components/marks/button.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { ChangeForm } from '#components/status-pages/change-form.tsx';
import { useTakeOff } from '#components/status-pages/take-off.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

const UNDO_MS = 10_000;

/** Removes a target at once, and offers to undo that. If a status page shows it, it asks first instead. */
export const RemoveTargetButton = ({
  target: { id, name, address },
  isLast,
  onChange,
}: {
  target: AddedTargetsDto['targets'][number];
  /** Whether its cluster or check goes with it. */
  isLast: boolean;
  onChange: () => void;
}) => {
  const t = useTranslations();
  const [isAsking, setAsking] = useState(false);
  const { isLoading, fields, apply } = useTakeOff(isLast ? name : null);
  const label = t('ui.watch.remove-name', { address, name });
  const undo = (): void =>
    void request('post /api/targets/{target}/restore', { target: id }).then(onChange, showFailure);
  const remove = async (): Promise<void> => {
    await request('delete /api/targets/{target}', { target: id });
    toast(
      t('ui.watch.removed', { address }),
      isAsking ? {} : { duration: UNDO_MS, action: { label: t('ui.undo'), onClick: undo } },
    );
    if (isAsking) await apply().catch(showFailure);
    onChange();
  };
  return (
    <>
      <Button
        aria-label={label}
        disabled={isLoading}
        onClick={() => (fields.length > 0 ? setAsking(true) : void remove().catch(showFailure))}
      >
        {t('ui.watch.remove')}
      </Button>
      <Overlay
        open={isAsking}
        onClose={() => setAsking(false)}
        title={label}
        note={t('status.take-off-note')}
        shape="pop"
      >
        <ChangeForm action={t('ui.watch.remove')} send={remove} onDone={() => setAsking(false)}>
          {fields}
        </ChangeForm>
      </Overlay>
    </>
  );
};
