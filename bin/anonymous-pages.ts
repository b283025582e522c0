import { createServer, get } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { duplexPair } from 'node:stream';
import { text } from 'node:stream/consumers';

import { authenticate } from '#lib/accounts/api/authenticate.ts';
import { isOpenPage } from '#lib/accounts/api/login-page.ts';
import { framingOrigins } from '#lib/embeds/api/access.ts';
import { hasValidToken } from '#lib/embeds/api/token.ts';
import { live } from '#lib/engine/handle.ts';
import { countAnonymous } from '#lib/http/anonymous-rates.ts';
import { EMBED_PAGE, framingHeaders } from '#lib/http/framing.ts';
import { guard } from '#lib/http/guard.ts';
import { Problem } from '#lib/http/problem.ts';
import { sendProblem, sendShared } from '#lib/http/public-read.ts';
import { langIn, outlineOf } from '#lib/http/request.ts';
import type { RequestOutline } from '#lib/http/request.ts';
import { cachedBody } from '#lib/http/response-cache.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { withoutBasePath } from '#lib/model/base-path.ts';

export type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

/** Next.js renders only into a response, so it gets a connection in memory, without any header of the reader. */
const renderHtml = async (render: Handler, path: string, lang: Lang): Promise<string> => {
  const [near, far] = duplexPair();
  createServer((request, response) => void render(request, response).catch(() => near.destroy())).emit(
    'connection',
    far,
  );
  const headers = { host: 'localhost', 'accept-language': lang, 'x-forwarded-for': '127.0.0.1' };
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get({ path, headers, createConnection: () => near }, resolve).on('error', reject);
    });
    const html = await text(response);
    if (response.statusCode !== 200) throw new Problem('unavailable', 'this panel can’t be shown right now');
    return html;
  } finally {
    near.destroy();
    far.destroy();
  }
};

/** Those who are only sent to the login page don't count. */
const isAnonymousReader = (request: RequestOutline): boolean => {
  const sender = authenticate(request);
  return sender?.kind === 'anonymous' && sender.permissions.includes('read');
};

/** Keeps readers without an account from holding up others: they share the page of a snippet, and have a rate limit. */
export const withAnonymousLimits =
  (render: Handler): Handler =>
  async (incoming, response) => {
    const { url = '' } = incoming;
    const request = { ...outlineOf(incoming), url: `http://localhost${withoutBasePath(url)}` };
    const { pathname = '', searchParams = new URLSearchParams() } = URL.parse(request.url) ?? {};
    const panel = EMBED_PAGE.exec(pathname)?.[1];
    if (panel === undefined && (isOpenPage(pathname) || !isAnonymousReader(request)))
      return render(incoming, response);
    const engine = live();
    const headers = {
      ...framingHeaders(pathname, framingOrigins(engine, searchParams)),
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'same-origin',
    };
    const isShared =
      panel !== undefined &&
      request.method === 'GET' &&
      guard(request, engine.externalUrl(), engine.accounts.settings()) === null &&
      hasValidToken(engine.embeds, panel, searchParams);
    try {
      countAnonymous(isShared ? 'cached' : 'rendered');
    } catch (cause) {
      return sendProblem(response, headers, cause);
    }
    if (!isShared) return render(incoming, response);
    const lang = langIn(request.headers.get('accept-language') ?? '') ?? 'en';
    return sendShared(request, response, headers, () =>
      cachedBody(
        ['page', url, lang],
        'text/html; charset=utf-8',
        () => renderHtml(render, url, lang),
        () => countAnonymous('rendered'),
      ),
    );
  };
