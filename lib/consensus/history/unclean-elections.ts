import type { EventDraft } from '#lib/model/event.ts';
import { message } from '#lib/messages/message.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';

import { integer, isStrings } from '../readings/statement.ts';

/**
 * Reports replication groups whose new leader wasn't in sync, so that it may lack records. Only the system's own log
 * shows this: a replica may have been in sync again just before it was elected.
 */
export interface UncleanElections {
  take(reading: Reading): void;
  /** One event for all that were recorded since the last call. */
  events(): EventDraft[];
  /** How many there were since monitoring started; null: the log wasn't read yet. */
  total(): number | null;
}

const MAX_NAMED = 3;
const MAX_LISTED = 100;

export const createUncleanElections = (cluster: ClusterId, unit: GroupUnit): UncleanElections => {
  /** Up to where the log has been read; null: unknown, so earlier elections aren't news. */
  let readTo: bigint | null = null;
  let found: readonly string[] = [];
  let total = 0;
  return {
    take: ({ fields: { electionsReadTo, uncleanElections } }) => {
      const end = integer(electionsReadTo);
      if (end === null) return;
      const since = readTo;
      readTo = BigInt(end);
      if (since === null || !isStrings(uncleanElections)) return;
      const news = uncleanElections.flatMap((text) => {
        const [, offset, name] = /^(\d+) (.+)$/.exec(text) ?? [];
        return offset !== undefined && name !== undefined && BigInt(offset) >= since ? name : [];
      });
      found = [...new Set([...found, ...news])];
      total += news.length;
    },
    total: () => (readTo === null ? null : total),
    events: () => {
      if (found.length === 0) return [];
      const all = found;
      found = [];
      const named = all.slice(0, MAX_NAMED).join(', ');
      const detail = {
        cluster,
        groups: `${unit} ${all.length}`,
        names: all.length > MAX_NAMED ? `${named}, …` : named,
      };
      return [
        {
          kind: 'groups.unclean',
          severity: 'warning',
          cluster,
          node: null,
          title: message('groups.unclean', detail),
          detail: { ...detail, all: all.slice(0, MAX_LISTED) },
        },
      ];
    },
  };
};
