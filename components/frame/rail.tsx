import { Ellipsis } from 'lucide-react';
import { usePathname } from 'next/navigation';
import { useState } from 'react';

import { useTranslations } from '#components/translations.tsx';

import { useAlertCounts } from '#components/shell/alert-counts.ts';
import { LazyOverlay } from '#components/shell/on-demand.tsx';
import { Link } from '#components/shell/link.tsx';
import { sectionOf, SECTIONS } from '#components/shell/pages.ts';
import type { Section } from '#components/shell/pages.ts';

/** The pages that don't fit in the navigation bar on phones. */
const More = ({ current }: { current: Section | undefined }) => {
  const t = useTranslations();
  const [open, setOpen] = useState(false);
  const sections = SECTIONS.filter(({ isOnPhone }) => isOnPhone !== true);
  return (
    <>
      <button
        type="button"
        className="more"
        aria-label={t('ui.more')}
        aria-current={current !== undefined && sections.includes(current) ? 'true' : undefined}
        onClick={() => setOpen(true)}
      >
        <Ellipsis size={17} strokeWidth={1.5} aria-hidden="true" />
        <span className="tab">{t('ui.more')}</span>
      </button>
      <LazyOverlay open={open} onClose={() => setOpen(false)} title={t('ui.more')} shape="pop">
        <ul className="divide-y divide-line">
          {sections.map(({ pages: [{ href }], code, icon: Icon }) => (
            <li key={href}>
              <Link href={href} className="flex min-h-11 items-center gap-3" onClick={() => setOpen(false)}>
                <Icon size={17} strokeWidth={1.5} aria-hidden="true" />
                {t(code)}
              </Link>
            </li>
          ))}
        </ul>
      </LazyOverlay>
    </>
  );
};

export const Rail = () => {
  const t = useTranslations();
  const current = sectionOf(usePathname());
  const counts = useAlertCounts();
  const firing = counts === null ? 0 : counts.critical + counts.warning;
  return (
    <nav className="rail" aria-label={t('ui.pages')}>
      <span className="logo" aria-hidden="true">
        <svg width="22" height="22" viewBox="0 0 22 22" fill="currentColor">
          <circle cx="11" cy="3.5" r="2.4" />
          <circle cx="18.2" cy="8.8" r="2.4" />
          <circle cx="15.4" cy="17.4" r="2.4" />
          <circle cx="6.6" cy="17.4" r="2" opacity=".45" />
          <circle cx="3.8" cy="8.8" r="2" opacity=".45" />
        </svg>
        <b>Quorate</b>
      </span>
      {SECTIONS.map(({ pages: [{ href }], code, icon: Icon, isOnPhone, isAtBottom }) => (
        <Link
          href={href}
          key={href}
          aria-label={href === '/alerts' && firing > 0 ? t('alerts.badge', { count: firing }) : t(code)}
          aria-current={code === current?.code ? 'page' : undefined}
          className={`${isOnPhone ? '' : 'wide'} ${isAtBottom ? 'bottom' : ''}`}
        >
          <Icon size={17} strokeWidth={1.5} aria-hidden="true" />
          <span className="tab">{t(code)}</span>
          {href === '/alerts' && firing > 0 && (
            <span
              className={counts?.critical === 0 ? 'badge' : 'badge critical'}
              data-count={firing > 99 ? '99+' : firing}
            />
          )}
        </Link>
      ))}
      <More current={current} />
    </nav>
  );
};
