import { useRouter } from 'next/navigation';
import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { withBasePath } from '#lib/model/base-path.ts';
import { request } from '#lib/view/client/http.ts';

/** Loads the first page anew, since this one has the sample's events in memory. */
const startOver = (): void => location.assign(withBasePath('/'));

/** Stops the sample cluster, with or without its data. */
export const StopSample = ({
  onStopping,
  onStopped,
}: {
  onStopping: (isStopping: boolean) => void;
  onStopped: () => void;
}) => {
  const t = useTranslations();
  const router = useRouter();
  const [removes, setRemoves] = useState(true);
  const [shared, setShared] = useState<readonly string[]>([]);
  const stop = async (): Promise<void> => {
    await request('delete /api/demo');
    onStopped();
    router.refresh();
  };
  const remove = async (): Promise<void> => {
    const { kept } = await request('delete /api/demo/data');
    if (kept.length === 0) startOver();
    else setShared(kept);
  };
  const { error, isBusy, submit } = useSubmit(() => {
    onStopping(true);
    return (removes ? remove() : stop()).finally(() => onStopping(false));
  });
  return (
    <section className="mt-6 grid justify-items-start gap-2">
      <h3 className="font-head">{t('ui.sample.end')}</h3>
      <label className="flex items-center gap-2">
        <input
          type="checkbox"
          checked={removes}
          disabled={isBusy}
          onChange={({ target }) => setRemoves(target.checked)}
        />
        {t('ui.sample.remove')}
      </label>
      <p className="note">{t(removes ? 'ui.sample.remove-text' : 'ui.sample.end-text')}</p>
      {shared.length === 0 ? (
        <Button className="danger" disabled={isBusy} onClick={submit}>
          {t(isBusy ? 'ui.sample.ending' : 'ui.sample.end-do')}
        </Button>
      ) : (
        <>
          <p role="status">{t('ui.sample.kept', { names: shared.join(', ') })}</p>
          <Button onClick={startOver}>{t('ui.close')}</Button>
        </>
      )}
      <Failure message={error} />
    </section>
  );
};
