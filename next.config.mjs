/** `proxy.ts` says who may frame a page; these are the addresses that it does not see. */
const UNFRAMED = [
  { key: 'x-frame-options', value: 'DENY' },
  { key: 'content-security-policy', value: "frame-ancestors 'none'" },
];

/** @type {import('next').NextConfig} */
export default {
  poweredByHeader: false,
  reactStrictMode: true,
  typedRoutes: true,
  typescript: { ignoreBuildErrors: true }, // `npm run types` checks them: who only wants to run it need not wait for that
  experimental: { preloadEntriesOnStart: false }, // loading all pages first would delay the monitor itself
  images: { unoptimized: true }, // the optimizer would ask our own routes in anybody's name, past `proxy.ts`
  headers: () => [{ source: '/_next/:rest(static|image):more(.*)', headers: UNFRAMED }],
};
