/** `proxy.ts` says who may frame a page; these are the addresses that it does not see. */
const UNFRAMED = [
  { key: 'x-frame-options', value: 'DENY' },
  { key: 'content-security-policy', value: "frame-ancestors 'none'" },
];

/** Set by `bin/build.ts`. See `lib/model/base-path.ts`. */
const basePath = process.env.QUORATE_BUILT_BASE_PATH ?? '';

/** @type {import('next').NextConfig} */
export default {
  basePath,
  env: { QUORATE_BUILT_BASE_PATH: basePath },
  poweredByHeader: false,
  reactStrictMode: true,
  typedRoutes: true,
  typescript: { ignoreBuildErrors: true }, // `npm run types` checks them: who only wants to run it need not wait for that
  experimental: { preloadEntriesOnStart: false }, // loading all pages first would delay the monitor itself
  images: { unoptimized: true }, // the optimizer would ask our own routes in anybody's name, past `proxy.ts`
  turbopack: {
    rules: {
      '*.json': {
        condition: { query: /^\?(?:first|later)$/ },
        loaders: ['./bin/message-parts.ts'],
        as: '*.js',
      },
    },
  },
  headers: () => [
    { source: '/_next/:rest(static|image):more(.*)', headers: UNFRAMED },
    // A panel in a sandboxed frame has no origin, and browsers load fonts by CORS.
    {
      source: '/_next/static/:font(.*\\.woff2)',
      headers: [{ key: 'access-control-allow-origin', value: '*' }],
    },
    // The default scope ends with a slash, so it would leave out the first page of a sub-path.
    { source: '/push-worker.js', headers: [{ key: 'service-worker-allowed', value: basePath || '/' }] },
  ],
};
