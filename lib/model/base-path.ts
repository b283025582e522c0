/**
 * The sub-path that Quorate is served below, such as `/quorate`; empty at the root. Next.js can't change it at run
 * time, so the build writes it into the code. Paths in the code, the API and stored data never include it.
 */
// oxlint-disable-next-line no-restricted-globals -- a constant of the build
export const BASE_PATH: string = process.env.QUORATE_BUILT_BASE_PATH ?? '';

/**
 * The address of one of our paths for a browser. `Link`, `useRouter` and `redirect` of Next.js don't need this.
 * @param target starts with a slash, and may have a query
 */
export const withBasePath = (target: string, base: string = BASE_PATH): string =>
  // Next.js redirects `/quorate/` to `/quorate`, which nginx redirects back.
  base === '' ? target : base + target.replace(/^\/(?=[?#]|$)/, '');

/** The reverse of `withBasePath`. A target without the sub-path stays as it is: a proxy may have removed it. */
export const withoutBasePath = (target: string, base: string = BASE_PATH): string => {
  if (base === '' || !target.startsWith(base)) return target;
  const rest = target.slice(base.length);
  if (rest.startsWith('/')) return rest;
  return /^(?:[?#]|$)/.test(rest) ? `/${rest}` : target;
};

const SEGMENTS = /^(?:\/[a-z\d][\w-]*)*$/i;
/** With one of our own paths as the sub-path, a request wouldn't show whether a proxy has removed it. */
const OWN_PATHS = [
  /^\/(?:alerts|clusters|dashboards|embed|explore|incidents|login|logs|nodes|respond|rules|runbooks|services|settings|topology|traces)(?:\/|$)/,
  /^\/(?:api|config|federate|graph|loki|metrics|otlp|query|targets|tsdb-status|v1|version|zipkin)(?:\/|$)/,
];

const whyInvalid = (base: string): string | null => {
  if (!SEGMENTS.test(base)) return 'isn’t a path of letters, digits, - and _';
  return OWN_PATHS.some((own) => own.test(base)) ? 'is one of Quorate’s own paths' : null;
};

/** Reads `QUORATE_BASE_PATH`, with or without slashes at its ends. @throws Error if it can't be a sub-path */
export const parseBasePath = (text: string): string => {
  const base = text.trim().replace(/^\/?/, '/').replace(/\/$/, '');
  const reason = whyInvalid(base);
  if (reason !== null) throw new Error(`QUORATE_BASE_PATH: "${text}" ${reason}. Example: /quorate`);
  return base;
};

/** Why pages don't load at `self.external_url` with this build, and the remedy; null: they do. */
export const basePathMismatch = (externalUrl: string | null, built: string = BASE_PATH): string | null => {
  if (externalUrl === null) return null;
  const { origin, pathname } = new URL(externalUrl);
  const wanted = pathname.replace(/\/$/, '');
  if (wanted === built) return null;
  const reason = whyInvalid(wanted);
  const remedy =
    reason === null
      ? `Build or install it from its sources with QUORATE_BASE_PATH=${wanted || '/'}, or use`
      : `No build can serve it, because it ${reason}. Use`;
  return `external_url has the path ${wanted || '/'}, but this build of Quorate serves its pages at ${built || '/'}. ${remedy} ${origin}${built}`;
};
