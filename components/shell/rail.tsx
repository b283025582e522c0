import { Ellipsis } from 'lucide-react';
import { usePathname } from 'next/navigation';
import { Fragment, useState } from 'react';

import { useTranslations } from '#components/translations.tsx';

import { useAlertCounts } from './alert-counts.ts';
import { LazyOverlay } from './on-demand.tsx';
import { Link } from './link.tsx';
import { PAGES } from './pages.ts';
import { LanguageButton, ThemeButton } from './preference-buttons.tsx';

const isCurrent = (href: string, path: string): boolean =>
  href === '/' ? path === '/' : path.startsWith(href.replace(/\/targets$/, ''));

/** The pages that don't fit in the navigation bar on phones. */
const More = ({ path }: { path: string }) => {
  const t = useTranslations();
  const [open, setOpen] = useState(false);
  const pages = PAGES.filter(({ onPhone }) => !onPhone);
  return (
    <>
      <button
        type="button"
        className="more"
        aria-label={t('ui.more')}
        aria-current={pages.some(({ href }) => isCurrent(href, path)) ? 'true' : undefined}
        onClick={() => setOpen(true)}
      >
        <Ellipsis size={17} strokeWidth={1.5} aria-hidden="true" />
        <span className="tab">{t('ui.more')}</span>
      </button>
      <LazyOverlay open={open} onClose={() => setOpen(false)} title={t('ui.more')} shape="pop">
        <ul className="mb-2">
          {pages.map(({ href, code, icon: Icon }) => (
            <li key={href}>
              <Link
                href={href}
                className="flex min-h-11 items-center gap-3 border-b border-line"
                onClick={() => setOpen(false)}
              >
                <Icon size={17} strokeWidth={1.5} aria-hidden="true" />
                {t(code)}
              </Link>
            </li>
          ))}
        </ul>
        <div className="flex gap-2">
          <ThemeButton />
          <LanguageButton />
        </div>
      </LazyOverlay>
    </>
  );
};

export const Rail = () => {
  const t = useTranslations();
  const path = usePathname();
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
      {PAGES.map(({ href, code, icon: Icon, onPhone, group }, i) => (
        <Fragment key={href}>
          {group !== null && group !== PAGES[i - 1]?.group && (
            <span className="section wide">
              <span>{t(`ui.nav.${group}`)}</span>
            </span>
          )}
          <Link
            href={href}
            aria-label={href === '/alerts' && firing > 0 ? t('alerts.badge', { count: firing }) : t(code)}
            aria-current={isCurrent(href, path) ? 'page' : undefined}
            className={`${onPhone ? '' : 'wide'} ${i === PAGES.length - 1 ? 'last' : ''}`}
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
        </Fragment>
      ))}
      <More path={path} />
    </nav>
  );
};
