import { useSearchParams } from 'next/navigation';

import { useJson } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';

import type { ClockChoice } from './use-trace-rows.ts';

/** Opens a span of the trace, or closes it. Only the URL changes, so nothing else is loaded again. */
export const openSpan = (span: string | null): void => {
  const url = new URL(location.href);
  if (span === null) url.searchParams.delete('span');
  else url.searchParams.set('span', span);
  history.replaceState(null, '', url);
};

/** The span that is open, from `?span=`. */
export const useOpenSpan = (trace: string, clock: ClockChoice) => {
  const span = useSearchParams().get('span');
  const { data, error } = useJson(
    span === null ? null : address('/api/traces/{trace}/spans/{span}', { trace, span, clock }),
    { keepPreviousData: true, revalidateOnFocus: false },
  );
  return { name: span, detail: span === null ? undefined : data, error };
};
