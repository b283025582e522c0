import { enableFeatures } from '#lib/model/series/features.ts';

/** Settings of the command line that change what Quorate offers. Threads inherit them with the environment. */
export const flags = () => ({
  /** Optional parts, by the names that Prometheus gives them in `--enable-feature`. */
  features: (process.env.QUORATE_FEATURES ?? '').split(',').filter((name) => name !== ''),
  /** Whether `/api/v1/admin/tsdb` may delete samples. */
  adminApi: process.env.QUORATE_ADMIN_API === '1',
  /** Which other sites may read Prometheus's HTTP API, as a regular expression; empty: none. */
  corsOrigin: process.env.QUORATE_CORS_ORIGIN ?? '',
  /** Whether `POST /-/reload` reads the configuration again. */
  lifecycle: process.env.QUORATE_LIFECYCLE !== '0',
});

/** The origin of our own server at `host:port`. Only the main thread knows whether it has TLS. */
export const ownOrigin = (address: string): string =>
  `${process.env.QUORATE_TLS === '1' ? 'https' : 'http'}://${address}`;

/** Applies the flags to a thread. Called once when it starts. */
export const applyFlags = (): void => enableFeatures(flags().features);
