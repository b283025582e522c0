'use client';

import { SectionHead } from '#components/marks/section-head.tsx';
import { Button } from '#components/marks/button.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { logOut } from '#lib/view/client/http.ts';

import { LoginLink } from './login-link.tsx';
import { OrphanedGrants } from './orphaned-grants.tsx';
import { Passkeys } from './passkeys.tsx';
import { PasswordChange } from './password-change.tsx';
import { useReader } from './reader.tsx';
import { Sessions } from './sessions.tsx';
import { Tokens } from './tokens.tsx';
import { Users } from './users.tsx';

/** The reader's own account; for administrators also all accounts and API tokens. */
export const AccountSettings = () => {
  const t = useTranslations();
  const { accounts, isExposed, user } = useReader();
  if (isExposed)
    return (
      <>
        <h1 className="verdict">{t('accounts.exposed')}</h1>
        <p className="lede mt-1 mb-5">{t('accounts.exposed-note')}</p>
        <pre className="well">{'auth: { accounts: true }'}</pre>
      </>
    );
  if (!accounts)
    return (
      <>
        <h1 className="verdict">{t('accounts.off')}</h1>
        <p className="lede mt-1 mb-5">{t('accounts.off-note')}</p>
        <pre className="well">{'npm start -- --listen 0.0.0.0:9320'}</pre>
      </>
    );
  if (user === null)
    return (
      <>
        <h1 className="verdict">{t('accounts.anonymous')}</h1>
        <p className="lede mt-1 mb-5">{t('accounts.anonymous-note')}</p>
        <LoginLink />
      </>
    );
  return (
    <>
      <div className="flex flex-wrap items-start gap-3">
        <h1 className="verdict">{t('accounts.you', { name: user.name })}</h1>
        <span className="ml-auto inline-flex gap-2">
          {!user.isExternal && (
            <DialogButton
              label={t('accounts.change-password')}
              title={t('accounts.change-password')}
              shape="pop"
            >
              {(close) => <PasswordChange name={user.name} onDone={close} />}
            </DialogButton>
          )}
          <Button onClick={() => void logOut().catch(showFailure)}>{t('accounts.log-out')}</Button>
        </span>
      </div>
      <p className="lede mt-1 mb-5">
        {user.editorOf.length > 0
          ? t('accounts.role-note.cluster-editor', { clusters: user.editorOf.join(', ') })
          : t(`accounts.role-note.${user.role}`)}
      </p>
      {user.role === 'administrator' && (
        <>
          <OrphanedGrants />
          <Users />
          <Tokens />
        </>
      )}
      {!user.isExternal && <Passkeys />}
      <section className="mb-8">
        <SectionHead title={t('accounts.sessions')} note={t('accounts.sessions-note')} />
        <Sessions />
      </section>
    </>
  );
};
