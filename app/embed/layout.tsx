import '@fontsource-variable/inter/index.css';
import '#app/globals.css';
import type { Metadata, Viewport } from 'next';

import { readAcceptedLang } from '#lib/pages/page.ts';

export const metadata: Metadata = { title: 'Quorate', robots: { index: false } };
export const viewport: Viewport = { width: 'device-width', initialScale: 1 };

/** Only the panel: no app shell, live stream, cookies or storage. Its theme and language come from the URL. */
export default async function EmbedLayout({ children }: { children: React.ReactNode }) {
  return (
    <html lang={(await readAcceptedLang()) === 'zh' ? 'zh-CN' : 'en'}>
      <body className="embed">{children}</body>
    </html>
  );
}
