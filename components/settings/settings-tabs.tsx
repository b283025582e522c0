'use client';

import { usePathname } from 'next/navigation';

import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';

const TABS = [
  { href: '/settings/targets', code: 'ui.targets' },
  { href: '/settings/notifications', code: 'ui.receivers' },
  { href: '/settings/watchdogs', code: 'watchdogs.title' },
  { href: '/settings/senders', code: 'senders.title' },
  { href: '/settings/instances', code: 'instances.title' },
  { href: '/settings/accounts', code: 'accounts.title' },
  { href: '/settings/changes', code: 'audit.title' },
] as const;

export const SettingsTabs = () => {
  const t = useTranslations();
  const path = usePathname();
  return (
    <nav className="tabs mb-5" aria-label={t('ui.settings')}>
      {TABS.map(({ href, code }) => (
        <Link key={href} href={href} aria-current={path === href ? 'page' : undefined}>
          {t(code)}
        </Link>
      ))}
    </nav>
  );
};
