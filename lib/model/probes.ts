/** PromQL for the failing probes of a blackbox exporter. Its scrapes succeed meanwhile, so its job is up. */
export const FAILING_PROBES = 'probe_success == 0';

/** The built-in alert about them. */
export const PROBE_ALERT = 'ProbeFailing';
