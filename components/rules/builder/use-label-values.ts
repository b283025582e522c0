import useSWR from 'swr';

import { labelNames, labelValues } from '#lib/view/client/prometheus.ts';

/** Suggestions only: without them, a rule can still be written. @param label null: the names of labels */
export const useLabelValues = (label: string | null, selector: string | null): readonly string[] =>
  useSWR(
    selector === null || label === '' ? null : ['label-values', label, selector],
    () => (label === null ? labelNames(selector ?? '') : labelValues(label, selector ?? '')),
    { refreshInterval: (values) => (values?.length === 0 ? 5000 : 0) },
  ).data ?? [];
