import { compileRegex } from '#lib/model/strings/regex.ts';

/** What reads metrics in Prometheus's HTTP API. Other sites never get more than this. */
const READS =
  /^\/api\/v1\/(?:query|(?:format|parse)_query|series|labels?|metadata|targets|rules|alerts|alertmanagers|scrape_pools|search|status|features|notifications)(?:[/_]|$)/;

const HEADERS = {
  vary: 'Origin',
  'access-control-allow-headers': 'Accept, Authorization, Content-Type, Origin',
  'access-control-allow-methods': 'GET, POST, OPTIONS',
  'access-control-expose-headers': 'Date',
};

/**
 * Lets pages of other sites read metrics, as Prometheus does with `--web.cors.origin`. There, all may by default.
 * @param pattern a regular expression for their origins; empty: none
 * @returns for each request the headers of its response; null if its sender isn't one of them, or asks for anything else
 */
export const createCors = (
  pattern: string,
): ((request: Pick<Request, 'url' | 'headers'>) => Readonly<Record<string, string>> | null) => {
  const compiled = pattern === '' ? null : compileRegex(pattern);
  const isAllowed = compiled !== null && 'test' in compiled ? compiled.test : () => false;
  return ({ url, headers }) => {
    const origin = headers.get('origin');
    if (origin === null || !isAllowed(origin) || !READS.test(new URL(url).pathname)) return null;
    return { ...HEADERS, 'access-control-allow-origin': origin };
  };
};
