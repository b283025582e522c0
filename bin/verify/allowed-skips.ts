import type { Result } from './results.ts';

const PROMETHEUS_3 = 'Debian and conda-forge only have Prometheus 2, and building 3 takes too long';
const NO_PACKAGE = 'Debian has no recent package of this store';

/** The tests that CI may skip, by file and title, with the reason. */
const ALLOWED_SKIPS: Readonly<Record<string, string>> = {
  'lib/engine/other-stores.real.test.ts: what is forwarded to clickhouse is found there': NO_PACKAGE,
  'lib/engine/other-stores.real.test.ts: what is forwarded to victorialogs is found there': NO_PACKAGE,
  'lib/metrics/remote-read/chunks.real.test.ts: an installed Prometheus reads every number and histogram from our chunks':
    PROMETHEUS_3,
  'lib/query/service/differential.real.test.ts: so do random queries of native histograms': PROMETHEUS_3,
  'lib/settings/real-files.real.test.ts: an installed Prometheus 3 accepts the same file': PROMETHEUS_3,
  'lib/systems/testdata/recorded-tests.ts: a leader that is cut off from the others is replaced, although it responds (not recorded for elasticsearch)':
    'the other systems have this recording',
};

/** @param name may end with the test's own reason in parentheses */
const reasonToSkip = (name: string): string | null =>
  Object.entries(ALLOWED_SKIPS).find(([test]) => name === test || name.startsWith(`${test} (`))?.[1] ?? null;

/** A result as CI counts it: a skipped test has failed, unless it is listed here. */
export const inCi = ({ outcome, name }: Result): Result => {
  if (outcome !== 'skipped') return { outcome, name };
  const reason = reasonToSkip(name);
  return reason === null
    ? {
        outcome: 'failed',
        name: `${name}\n  it was skipped; install what it needs, or list it in bin/verify/allowed-skips.ts`,
      }
    : { outcome, name: `${name}\n  allowed: ${reason}` };
};
