import Link from 'next/link';

import { readPreferences } from '#lib/pages/page.ts';
import { server } from '#lib/pages/server.ts';

export default async function NotFound() {
  const { lang } = await readPreferences();
  const { renderText } = server();
  return (
    <>
      <h1 className="verdict mb-4">{renderText({ code: 'ui.not-found', params: {} }, lang)}</h1>
      <Link href="/" className="btn">
        {renderText({ code: 'ui.to-overview', params: {} }, lang)}
      </Link>
    </>
  );
}
