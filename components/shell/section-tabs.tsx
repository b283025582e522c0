import { usePathname } from 'next/navigation';

import { useTranslations } from '#components/translations.tsx';

import { Link } from './link.tsx';
import { sectionOf } from './pages.ts';

/** Leads to the other lists of a section. The page of a single item has tabs of its own. */
export const SectionTabs = () => {
  const t = useTranslations();
  const path = usePathname();
  const section = sectionOf(path);
  if (section === undefined || section.pages.length === 1) return null;
  if (section.pages.every(({ href }) => href !== path)) return null;
  return (
    <nav className="tabs section-tabs" aria-label={t(section.code)}>
      {section.pages.map(({ href, code }) => (
        <Link key={href} href={href} aria-current={path === href ? 'page' : undefined}>
          {t(code)}
        </Link>
      ))}
    </nav>
  );
};
