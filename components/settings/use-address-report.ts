import { useState } from 'react';
import useSWR from 'swr';

import { useDebounced } from '#components/shell/use-debounced.ts';
import type { AddressReportDto } from '#lib/targets/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import type { Credentials } from './credential-fields.tsx';

const TYPING_MS = 400;
/** A service that Quorate doesn't know may leave one request after another unanswered. */
const SLOW_MS = 3000;

export interface Probing {
  readonly report: AddressReportDto | undefined;
  /** It outlasts the probes that follow a change of credentials, so that their fields stay in place. */
  readonly lastReport: AddressReportDto | undefined;
  readonly error: Error | undefined;
  readonly isProbing: boolean;
  /** The probe takes long. */
  readonly isSlow: boolean;
  readonly repeat: () => void;
}

/** Probes an address after the user stops typing. Entering the same address again repeats the probe. */
export const useAddressReport = (address: string, credentials: Credentials): Probing => {
  const body = { url: address.trim(), credentials };
  const typed = JSON.stringify(body);
  const current = useDebounced(typed, TYPING_MS) === typed;
  const { data, error, isValidating, mutate } = useSWR<AddressReportDto, Error>(
    body.url === '' || !current ? null : ['/api/targets/probe', typed],
    () => request('post /api/targets/probe', { body }),
    { revalidateOnFocus: false, shouldRetryOnError: false },
  );
  const report = current ? data : undefined;
  const [lastReport, setLastReport] = useState(report);
  if (report !== undefined && report !== lastReport) setLastReport(report);
  const isSettled = useDebounced(typed, SLOW_MS) === typed;
  return {
    report,
    lastReport: report ?? lastReport,
    error: current ? error : undefined,
    isProbing: body.url !== '' && (!current || isValidating),
    isSlow: isSettled && isValidating && report === undefined,
    repeat: () => void mutate(),
  };
};
