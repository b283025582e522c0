import { ELEMENT_SCRIPT, EMBED_PAGE } from '#lib/http/framing.ts';
import { withBasePath } from '#lib/model/base-path.ts';

import { authenticate } from './authenticate.ts';

const LOGIN = '/login';
/** Pages with a token in their path, what the login page needs besides its scripts, the service worker, and Next's own requests. */
const OPEN = /^\/(?:login|respond\/[^/]+|icon\.svg|push-worker\.js|_next\/.*)$/;

interface Request {
  readonly headers: Pick<Headers, 'get'>;
}

/** Whether somebody may see what pages show. That is about all clusters, so an API token for one of them isn't enough. */
export const mayReadPages = (request: Request): boolean => {
  const reader = authenticate(request);
  return reader !== null && reader.cluster === null && reader.permissions.includes('read');
};

/** Whether a page or file needs neither an account nor the token of an embed. */
export const isOpenPage = (pathname: string): boolean => OPEN.test(pathname) || pathname === ELEMENT_SCRIPT;

/** Whether somebody may open a page. Embeds have a token in their URL instead. */
export const mayOpenPage = (request: Request, pathname: string): boolean =>
  isOpenPage(pathname) || EMBED_PAGE.test(pathname) || mayReadPages(request);

/** The login page, which leads back to the page that was requested. */
export const loginUrl = ({ pathname, search, origin }: URL): URL => {
  const url = new URL(withBasePath(LOGIN), origin);
  if (pathname + search !== '/') url.searchParams.set('to', `${pathname}${search}`);
  return url;
};
