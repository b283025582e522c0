import { useSnapshot } from '#components/shell/live.ts';
import { useJson } from '#components/shell/read.ts';
import { request } from '#lib/view/client/http.ts';
import { address } from '#lib/view/api.ts';
import type { GroupSettingsDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';

/** Shown until the settings of the group are loaded. */
const UNKNOWN: GroupSettingsDto = { intervalMs: 5000, limit: 0, queryOffsetMs: 0, labels: {} };

/** The group of new rules from charts of the metrics store. It is set up to read that store when the first one is saved. */
export const STORE_GROUP = 'metrics-store';
const OF_STORE = { querySource: 'remote', intervalMs: 30_000 } as const;

/**
 * The settings of a rule's group.
 * @param saved the rule if it is read-only; it already contains the settings of its group
 */
export const useGroup = (folder: string, name: string, saved: RuleDto | null) => {
  const { data, mutate } = useJson(
    saved !== null || name === ''
      ? null
      : address('/api/rules/groups/{group}', { group: name, folder: folder === '' ? null : folder }),
  );
  const hasStore = typeof useSnapshot().status?.metricStore === 'string';
  const isToSetUp = hasStore && saved === null && folder === '' && name === STORE_GROUP && !data?.version;
  const settings = { ...(saved?.settings ?? data ?? UNKNOWN), ...(isToSetUp && OF_STORE) };
  return {
    settings,
    /** Call it before a rule is added. */
    setUp: async (): Promise<void> => {
      if (isToSetUp)
        await request('put /api/rules/groups/{group}', { group: name, body: settings, version: 0 }).then(() =>
          mutate(),
        );
    },
    isLoaded: saved !== null || data !== undefined,
    /** The group if it can be edited in the UI; otherwise null. */
    own: data ?? null,
    refresh: () => void mutate(),
  };
};

export type Group = ReturnType<typeof useGroup>;
