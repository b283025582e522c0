import '@fontsource-variable/inter/index.css';
import '#app/globals.css';
import type { Metadata, Viewport } from 'next';

import { readPreferences } from '#lib/pages/page.ts';
import { localeOf } from '#lib/messages/lang.ts';

export const metadata: Metadata = { title: 'Quorate', robots: { index: false } };
export const viewport: Viewport = { width: 'device-width', initialScale: 1 };

/** Pages for the readers of notifications. They need no live stream and show nothing but their alerts. */
export default async function RespondLayout({ children }: { children: React.ReactNode }) {
  const { lang, theme } = await readPreferences();
  return (
    <html lang={localeOf(lang)} data-theme={theme}>
      <body>{children}</body>
    </html>
  );
}
