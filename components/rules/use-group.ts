import { useJson } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';
import type { GroupSettingsDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';

/** Shown until the settings of the group are loaded. */
const UNKNOWN: GroupSettingsDto = { intervalMs: 5000, limit: 0, queryOffsetMs: 0, labels: {} };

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
  return {
    settings: saved?.settings ?? data ?? UNKNOWN,
    isLoaded: saved !== null || data !== undefined,
    /** The group if it can be edited in the UI; otherwise null. */
    own: data ?? null,
    refresh: () => void mutate(),
  };
};

export type Group = ReturnType<typeof useGroup>;
