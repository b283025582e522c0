import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '#app/globals.css';
import type { Metadata, Viewport } from 'next';

import { ReaderProvider } from '#components/accounts/reader.tsx';
import { Shell } from '#components/frame/shell.tsx';
import { localeOf } from '#lib/messages/lang.ts';
import { readFirst, readPreferences, readReader, SERVER_ZONE } from '#lib/pages/page.ts';

export const metadata: Metadata = {
  title: { default: 'Quorate', template: '%s · Quorate' },
  description: 'Health of distributed clusters',
};
export const viewport: Viewport = { width: 'device-width', initialScale: 1 };

export default async function RootLayout({ children }: { children: React.ReactNode }) {
  const { lang, theme } = await readPreferences();
  const first = await readFirst(lang);
  const reader = await readReader();
  return (
    <html lang={localeOf(lang)} data-theme={theme}>
      <body>
        <ReaderProvider value={reader}>
          <Shell lang={lang} serverZone={SERVER_ZONE} first={first}>
            {children}
          </Shell>
        </ReaderProvider>
      </body>
    </html>
  );
}
