import { setTimeout } from 'node:timers/promises';

import { NextResponse } from 'next/server';
import type { NextRequest } from 'next/server';

import { embedPageStatus, framingOrigins } from '#lib/embeds/api/access.ts';
import { framingHeaders } from '#lib/http/framing.ts';
import { guard } from '#lib/http/guard.ts';
import { loginUrl, mayOpenPage } from '#lib/accounts/api/login-page.ts';
import { malformedPath } from '#lib/http/malformed-path.ts';
import { engineOrNull } from '#lib/engine/handle.ts';

/** Next.js loads this file and then the first page. Timers and other requests get a turn in between. */
const afterLoading = setTimeout(0);

/** Who may open and frame our pages. `lib/engine/api/listener.ts` checks requests of the API. */
export const proxy = async (request: NextRequest): Promise<NextResponse> => {
  await afterLoading;
  const { origin, pathname } = request.nextUrl; // without the sub-path, unlike `request.url`
  const malformed = malformedPath(pathname);
  if (malformed !== null) return NextResponse.json(malformed, { status: 400 });
  const engine = engineOrNull();
  const rejection = guard(
    { method: request.method, url: origin + pathname, headers: request.headers },
    engine?.config().externalUrl ?? null,
    engine?.accounts.settings() ?? null,
  );
  const elsewhere = mayOpenPage(request, pathname) ? null : loginUrl(request.nextUrl);
  const response =
    rejection !== null
      ? NextResponse.json(rejection.body, { status: rejection.status })
      : elsewhere === null
        ? NextResponse.next({
            status: engine === null ? 200 : embedPageStatus(engine, request.nextUrl, request.headers),
          })
        : NextResponse.redirect(elsewhere);
  const framing = framingHeaders(pathname, engine && framingOrigins(engine, request.nextUrl.searchParams));
  for (const [name, value] of Object.entries(framing)) response.headers.set(name, value);
  response.headers.set('x-content-type-options', 'nosniff');
  response.headers.set('referrer-policy', 'same-origin');
  return response;
};

export const config = {
  // Below a sub-path, the first page has no slash at its end, so that only `/` matches it.
  matcher: ['/', '/((?!_next/static|_next/image).*)', '/:path(.*%.*)'],
};
