import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { GrantDto, UserDto } from '#lib/accounts/api/schema.ts';
import type { Role } from '#lib/model/rights/role.ts';
import { address } from '#lib/view/api.ts';
import { getJson, request } from '#lib/view/client/http.ts';

import { GrantList } from './grant-list.tsx';
import { useRefreshGrants } from './orphaned-grants.tsx';
import { useReader } from './reader.tsx';

/** What an account gets; null: it is removed. */
export type NewRights = { readonly role: Role; readonly editorOf: string[] } | null;

/** A change of an account, with what it stops. */
export interface Loss {
  readonly user: UserDto;
  readonly rights: NewRights;
  readonly grants: readonly GrantDto[];
  readonly unattributed: number;
}

export const readLoss = async (user: UserDto, rights: NewRights): Promise<Loss> => ({
  user,
  rights,
  ...(await getJson(address('/api/users/{user}/grants', { user: user.id, ...rights }))),
});

export const applyRights = ({ id }: UserDto, rights: NewRights): Promise<unknown> =>
  rights === null
    ? request('delete /api/users/{user}', { user: id })
    : request('put /api/users/{user}', { user: id, body: rights });

/** Asks before an account is removed or gets fewer rights, and lists what stops. */
export const LossOfRights = ({
  loss: { user, rights, grants, unattributed },
  onClose,
}: {
  loss: Loss;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const refresh = useRefreshGrants();
  const reader = useReader().user;
  const [taken, setTaken] = useState(0);
  const { error, submit } = useSubmit(async () => {
    await applyRights(user, rights);
    refresh();
    onClose();
  });
  const { name } = user;
  return (
    <Overlay
      open
      onClose={onClose}
      title={t(rights === null ? 'accounts.remove-title' : 'accounts.lower-title', { name })}
      note={t('accounts.loss-note', { count: grants.length - taken })}
      shape="pop"
    >
      <div className="grid grid-cols-1 gap-4">
        {grants.length > 0 && (
          <div className="max-h-[50vh] overflow-y-auto">
            <GrantList
              grants={grants}
              mayTakeOver={reader?.id !== user.id}
              onChange={() => {
                setTaken((count) => count + 1);
                refresh();
              }}
            />
          </div>
        )}
        {rights === null && unattributed > 0 && (
          <p className="note">{t('accounts.unattributed', { count: unattributed })}</p>
        )}
        {rights === null && <p className="note">{t('accounts.remove-note', { name })}</p>}
        <Failure message={error} />
        <div className="flex justify-end gap-2">
          <Button onClick={onClose}>{t('embed.cancel')}</Button>
          <Button className="danger" onClick={submit}>
            {t(rights === null ? 'ui.watch.remove' : 'accounts.lower')}
          </Button>
        </div>
      </div>
    </Overlay>
  );
};
