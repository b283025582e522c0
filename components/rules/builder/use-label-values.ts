import useSWR from 'swr';

import { labelNames, labelValues } from '#lib/view/client/prometheus.ts';

import { useReread } from './use-reread.ts';

/** Suggestions only: without them, a rule can still be written. @param label null: the names of labels */
export const useLabelValues = (label: string | null, selector: string | null): readonly string[] => {
  const read = useSWR(selector === null || label === '' ? null : ['label-values', label, selector], () =>
    label === null ? labelNames(selector ?? '') : labelValues(label, selector ?? ''),
  );
  useReread(read, read.data?.length === 0, 5000);
  return read.data ?? [];
};
