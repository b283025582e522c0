import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import type { Ms } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';

/** Forecasts change every 15 seconds. */
export const REFRESH_MS: Ms = 10_000;

/** The present risks. Nothing is read while the page shows a past time. */
export const useRisks = (query: { readonly cluster: string | null; readonly limit: number }) => {
  const { isPast } = useInstant();
  const newest = useSnapshot().events.find(({ kind }) => /^(?:alert|silence)\./.test(kind))?.id;
  return useRead(isPast ? null : address('/api/risks', query), REFRESH_MS, newest);
};
