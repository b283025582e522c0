import { usePathname, useSearchParams } from 'next/navigation';

import { useTranslations } from '#components/translations.tsx';
import { withBasePath } from '#lib/model/base-path.ts';
import { loginPath } from '#lib/view/client/session.ts';

/** Leads to the login page and back. The address is read at the last moment, because pages change it as they are used. */
export const LoginLink = ({ className }: { className?: string }) => {
  const t = useTranslations();
  const update = ({ currentTarget }: React.SyntheticEvent<HTMLAnchorElement>): void => {
    currentTarget.href = withBasePath(loginPath());
  };
  const href = withBasePath(
    `/login?to=${encodeURIComponent(`${usePathname()}?${useSearchParams()}`.replace(/\?$/, ''))}`,
  );
  return (
    <a className={className} href={href} onPointerDown={update} onClick={update}>
      {t('accounts.log-in')}
    </a>
  );
};
