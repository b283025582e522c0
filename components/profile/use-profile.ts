import { useLatest } from '#components/charts/use-latest.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { useLang } from '#components/translations.tsx';
import { timeGrid } from '#lib/model/time-grid.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';

const REFRESH_MS = 15_000;

/** What a page is about. */
export type Subject = { readonly node: string } | { readonly cluster: string };

/** The queries for the charts, certificates and alerts of a node or a cluster. */
export const useProfile = (of: Subject) => {
  const query = { lang: useLang(), at: useInstant().text, stepMs: timeGrid(0, useRange().spanMs).stepMs };
  const asked =
    'node' in of
      ? address('/api/nodes/{node}/profile', { ...of, ...query })
      : address('/api/clusters/{cluster}/profile', { ...of, ...query });
  return useLatest([asked], null, () => getJson(asked), REFRESH_MS);
};
