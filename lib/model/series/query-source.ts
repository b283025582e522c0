/** Where PromQL is evaluated: in the store of `read_from.metrics`, or over this monitor's own samples. */
export const QUERY_SOURCES = ['remote', 'local'] as const;
export type QuerySource = (typeof QUERY_SOURCES)[number];
