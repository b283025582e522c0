import { usePathname, useRouter } from 'next/navigation';

import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { DuplicateCheckButton, EditTargetButton } from '#components/settings/edit-target-button.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { checkHref } from '#components/shell/hrefs.ts';
import { useHref } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useRead } from '#components/shell/read.ts';
import { TitleButton } from '#components/titles/title-button.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isCheck } from '#lib/model/targets/target-kinds.ts';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

/** Edits a cluster or check that was added in the UI, and pauses a check. Of any other, only the title can be changed here. */
export const TargetButtons = ({ id }: { id: string }) => {
  const t = useTranslations();
  const router = useRouter();
  const href = useHref();
  const path = usePathname();
  const isReadOnly = useIsReadOnly();
  const { data, error, refresh } = useRead(isReadOnly ? null : address('/api/targets'));
  if (isReadOnly) return null;
  if ((data ?? error) === undefined) return <Pending />;
  const [target, second] = data?.targets.filter(({ name }) => name === id) ?? [];
  if (target === undefined || second !== undefined) return <TitleButton kind="cluster" id={id} />;
  const changed = (): void => {
    refresh();
    // The page of its node ends with a pause or a new address.
    if (isCheck(target.kind) && path !== checkHref(id)) router.replace(href(checkHref(id)));
  };
  const pause = (isPaused: boolean): void =>
    void request('put /api/targets/{target}', { target: target.id, body: { isPaused } }).then(
      changed,
      showFailure,
    );
  return (
    <>
      <EditTargetButton target={target} onSaved={changed} />
      <DuplicateCheckButton target={target} onSaved={refresh} />
      {isCheck(target.kind) && (
        <Button onClick={() => pause(!target.isPaused)}>
          {t(target.isPaused ? 'ui.watch.resume' : 'ui.watch.pause')}
        </Button>
      )}
    </>
  );
};
