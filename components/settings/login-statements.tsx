import { CopyButton } from '#components/shell/copy-button.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { SystemForm } from '#lib/model/targets/system-form.ts';

/** How to create Quorate's login in a system. */
export const LoginStatements = ({
  logins,
  isOpen,
}: {
  logins: NonNullable<SystemForm['logins']>;
  isOpen: boolean;
}) => {
  const t = useTranslations();
  return (
    <details open={isOpen}>
      <summary className="cursor-pointer text-ink-2">{t('ui.watch.create-login')}</summary>
      {logins.map(({ product, statement }) => (
        <div key={statement} className="mt-2 grid gap-1">
          <div className="flex items-center justify-between gap-2">
            <span className="note">
              {product === undefined ? t('ui.watch.run-login') : t('ui.watch.run-login-in', { product })}
            </span>
            <CopyButton text={statement} className="ghost" />
          </div>
          <pre className="well wrap-anywhere whitespace-pre-wrap">{statement}</pre>
        </div>
      ))}
    </details>
  );
};
