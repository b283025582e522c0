'use client';

import { startAuthentication } from '@simplewebauthn/browser';
import { useEffect, useState } from 'react';
import useSWR from 'swr';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { LanguageButton, ThemeButton } from '#components/shell/preference-buttons.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { address } from '#lib/view/api.ts';
import { ApiError, request } from '#lib/view/client/http.ts';

import { goOn, goOnUnasked, keepDestination, useDestination } from './destination.ts';
import { useCanUsePasskeys } from './use-can-use-passkeys.ts';

const SESSION_POLL_MS = 5000;

/** Unless the user is already typing elsewhere. */
const focus = (input: HTMLInputElement | null): void => {
  if (document.activeElement === document.body) input?.focus();
};

const text = (form: FormData, name: string): string => String(form.get(name) ?? '');

/** Sends the form's fields. They belong to the browser, so what was typed before the page was interactive counts. */
const useForm = (to: string, send: (form: FormData) => Promise<unknown>) => {
  const [form, setForm] = useState<HTMLFormElement | null>(null);
  const { error, isBusy, submit } = useSubmit(async () => {
    if (form === null) return;
    await send(new FormData(form));
    goOn(to);
  });
  return { ref: setForm, error, isBusy, submit };
};

const logInWithPasskey = async (): Promise<void> => {
  const { options } = await request('post /api/session/passkey/options');
  await request('post /api/session/passkey', { body: await startAuthentication({ optionsJSON: options }) });
};

/** Problems that users should read in their language. */
const PROBLEMS: Readonly<Record<string, MessageCode>> = {
  'wrong-password': 'accounts.wrong',
  'too-many-attempts': 'accounts.too-many',
};

/** What the parameter `failed` can say besides that the provider has refused the user. */
const FAILURES: ReadonlyMap<string, MessageCode> = new Map([
  ['unreachable', 'accounts.provider-unreachable'],
  ['lost', 'accounts.provider-lost'],
]);

interface Options {
  /** The name of the OpenID provider; null: there is none. */
  readonly provider: string | null;
  /** The page to open afterwards; null: none was asked for. */
  readonly wanted: string | null;
  /** How the login at the provider has just failed; null: it hasn't. */
  readonly failed: string | null;
  readonly hasSession: boolean;
  /** Whether the reader would need no login without the proxy. */
  readonly isBecauseOfProxy: boolean;
}

const PasswordForm = ({
  provider,
  wanted,
  failed,
  hasSession,
  isBecauseOfProxy,
  to,
}: Options & { readonly to: string }) => {
  // The user may log in from another tab. Who opens this page with a session and no destination wants another account.
  const isWaiting = !hasSession || failed === 'lost' || (wanted !== null && failed === null);
  useJson(isWaiting ? address('/api/session') : null, {
    refreshInterval: SESSION_POLL_MS,
    onSuccess: ({ user }) => user !== null && goOnUnasked(to),
  });
  const t = useTranslations();
  const { ref, error, isBusy, submit } = useForm(to, (form) =>
    request('post /api/session', {
      body: { name: text(form, 'name'), password: text(form, 'password') },
    }).catch((cause: unknown) => {
      const code = PROBLEMS[(cause instanceof ApiError ? cause.problem?.code : null) ?? ''];
      throw code === undefined ? cause : new Error(t(code));
    }),
  );
  const canUsePasskeys = useCanUsePasskeys();
  const passkey = useSubmit(async () => {
    await logInWithPasskey();
    goOn(to);
  });
  return (
    <form ref={ref} className="grid gap-4" onSubmit={submit}>
      <h1 className="verdict">{t('accounts.log-in')}</h1>
      {isBecauseOfProxy && <p className="text-ink-2">{t('accounts.proxy-note')}</p>}
      {provider !== null && (
        <>
          <a
            className="btn justify-self-start"
            href={withBasePath(`/login/oidc?to=${encodeURIComponent(to)}`)}
            onClick={() => keepDestination(to)}
          >
            {t('accounts.log-in-with', { name: provider })}
          </a>
          {failed !== null && (
            <Failure message={t(FAILURES.get(failed) ?? 'accounts.provider-failed', { name: provider })} />
          )}
        </>
      )}
      {canUsePasskeys && (
        <Button className="justify-self-start" onClick={passkey.submit}>
          {t('accounts.log-in-passkey')}
        </Button>
      )}
      <Failure message={passkey.error} />
      <Field label={t('accounts.name')}>
        <input className="field" name="name" autoComplete="username" ref={focus} required />
      </Field>
      <Field label={t('accounts.password')}>
        <input className="field" name="password" type="password" autoComplete="current-password" required />
      </Field>
      <Failure message={error} />
      <Button type="submit" className="primary justify-self-start" aria-disabled={isBusy}>
        {t('accounts.log-in')}
      </Button>
    </form>
  );
};

/** Chooses a password by a link. The first administrator also chooses a name. */
const InvitationForm = ({ secret }: { secret: string }) => {
  const t = useTranslations();
  const { data: invitation, error: invalid } = useSWR(
    secret,
    () => request('post /api/invitations', { body: { secret } }),
    { revalidateOnFocus: false, shouldRetryOnError: false },
  );
  const { ref, error, isBusy, submit } = useForm('/', (form) =>
    request('post /api/invitations/accept', {
      body: { secret, name: invitation?.name ?? text(form, 'name'), password: text(form, 'password') },
    }),
  );
  if (invalid instanceof Error)
    return (
      <div className="grid gap-4">
        <h1 className="verdict">{t('accounts.link-invalid')}</h1>
        <p className="text-ink-2">{t('accounts.link-invalid-note')}</p>
        <Button
          className="justify-self-start"
          onClick={() => {
            location.hash = '';
          }}
        >
          {t('accounts.log-in')}
        </Button>
      </div>
    );
  if (invitation === undefined) return <div className="skeleton h-48" />;
  const { name, role } = invitation;
  return (
    <form ref={ref} className="grid gap-4" onSubmit={submit}>
      <h1 className="verdict">{name === null ? t('accounts.first') : t('accounts.welcome', { name })}</h1>
      <p className="text-ink-2">{t(`accounts.role-note.${role}`)}</p>
      {name === null ? (
        <Field label={t('accounts.name')}>
          <input className="field" name="name" autoComplete="username" maxLength={63} ref={focus} required />
        </Field>
      ) : (
        <input type="hidden" name="name" autoComplete="username" value={name} />
      )}
      <Field label={t('accounts.new-password')}>
        <input
          className="field"
          name="password"
          type="password"
          autoComplete="new-password"
          minLength={12}
          ref={name === null ? null : focus}
          required
        />
      </Field>
      <Failure message={error} />
      <Button type="submit" className="primary justify-self-start" aria-disabled={isBusy}>
        {t('accounts.create')}
      </Button>
    </form>
  );
};

/** Logs in with a password, or creates one by the link in the fragment of the URL. */
export const Login = (options: Options) => {
  const { to, invitation } = useDestination(options.wanted, options.failed === 'lost');
  useEffect(() => {
    document.body.dataset.alive = ''; // the page now handles keys and clicks
  }, []);
  return (
    <main className="mx-auto grid max-w-[360px] gap-8 px-6 pt-[12vh] pb-12">
      {invitation === null ? (
        <PasswordForm {...options} to={to} />
      ) : (
        <InvitationForm key={invitation} secret={invitation} />
      )}
      <div className="flex gap-2 border-t border-line pt-3">
        <ThemeButton />
        <LanguageButton />
      </div>
    </main>
  );
};
