import '@fontsource-variable/inter/index.css';
import '#app/globals.css';
import type { Metadata, Viewport } from 'next';

import { LangProvider } from '#components/translations.tsx';
import { readPreferences } from '#lib/pages/page.ts';
import { localeOf } from '#lib/messages/lang.ts';

export const metadata: Metadata = { title: 'Quorate', robots: { index: false } };
export const viewport: Viewport = { width: 'device-width', initialScale: 1 };

/** Without navigation and live data, which need an account. */
export default async function LoginLayout({ children }: { children: React.ReactNode }) {
  const { lang, theme } = await readPreferences();
  return (
    <html lang={localeOf(lang)} data-theme={theme}>
      <body>
        <LangProvider value={lang}>{children}</LangProvider>
      </body>
    </html>
  );
}
