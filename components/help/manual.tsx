'use client';

import './manual.css';
import { usePathname } from 'next/navigation';

import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Chapter } from '#lib/view/manual.ts';

/** A page of the manual beside the table of contents. */
export const Manual = ({
  chapters,
  children,
}: {
  chapters: readonly Chapter[];
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const path = usePathname();
  const version = useSnapshot().status?.version ?? '';
  return (
    <div className="mx-auto flex max-w-290 items-start gap-12">
      <div className="min-w-0 flex-1">
        <Link href="/help" prefetch={false} className="quiet text-12">
          {t('help.of-version', { version })}
        </Link>
        {children}
      </div>
      <nav className="manual-contents max-lg:hidden" aria-label={t('help.contents')}>
        {chapters.map((chapter) => (
          <details
            key={chapter.title}
            lang="en"
            open={chapter.pages.some(({ href }) => `${path}/`.startsWith(`${href}/`))}
          >
            <summary>{chapter.title}</summary>
            {chapter.pages.map(({ title, href }) => (
              <Link key={href} href={href} prefetch={false} aria-current={href === path ? 'page' : undefined}>
                {title}
              </Link>
            ))}
          </details>
        ))}
      </nav>
    </div>
  );
};
