/** Every browser calls itself Mozilla, and so do some programs. */
const BROWSER = /^Mozilla\/(?!.*(?:PowerShell\/|compatible;))/;

/**
 * Whether a browser sent a request for its user. A script of another origin is a program like any other.
 * Fetch Metadata is missing on plain HTTP, where only the name tells.
 */
export const isBrowser = (headers: Pick<Headers, 'get'>): boolean => {
  const site = headers.get('sec-fetch-site');
  if (site === null) return BROWSER.test(headers.get('user-agent') ?? '');
  return site === 'same-origin' || headers.get('sec-fetch-mode') !== 'cors';
};

/** Whether somebody has opened an address in a browser, and expects a page. */
export const isNavigation = ({ method, headers }: Request): boolean =>
  method === 'GET' && isBrowser(headers) && headers.get('accept')?.startsWith('text/html') === true;

/** Turns a 401 into a 403 for a browser that has sent the password of a proxy, because a 401 makes it forget that. */
export const keepingProxyLogin = ({ headers }: Request, response: Response): Response => {
  if (response.status !== 401 || !headers.has('authorization') || !isBrowser(headers)) return response;
  const refusal = new Response(response.body, { status: 403, headers: response.headers });
  refusal.headers.delete('www-authenticate');
  return refusal;
};
