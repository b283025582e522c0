import { messageOf } from '#lib/model/message-of.ts';
import { message } from '#lib/messages/message.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Failure } from '../machine.ts';
import type { Output } from '../output.ts';
import type { NodeRegistry } from './node-registry.ts';

const REPORT_EVERY_MS: Ms = 3_600_000;

/**
 * Records exceptions as errors of the item being processed, so that the other items are still processed.
 * @param monitor the monitor's name
 */
export const createFailures = (monitor: string, output: Output, nodes: NodeRegistry['nodes']) => {
  /** Oldest first. */
  const reportedAt = new Map<string, Ms>();
  return {
    /** Reports an item's first failure, then at most one an hour. */
    note: (failure: Failure, at: Instant): void => {
      const { cluster, node, cause } = failure;
      const key = `${cluster}/${node}`;
      if (at.mono - (reportedAt.get(key) ?? -Infinity) < REPORT_EVERY_MS) return;
      for (const [other, last] of reportedAt) {
        if (at.mono - last < REPORT_EVERY_MS) break;
        reportedAt.delete(other);
      }
      reportedAt.set(key, at.mono);
      output.effects().failures.push(failure);
      const error = messageOf(cause);
      const title = message('monitor.check-failed', { item: node ?? cluster ?? monitor, error });
      const kind = node === null ? 'member.unreadable' : 'node.flag';
      output.emit([{ kind, severity: 'warning', cluster, node, title, detail: { ...title.params } }]);
      if (node === null) return;
      nodes.get(node)?.runtime.record({ at: at.wall, outcome: 'unreachable', rttMs: null, error });
    },
  };
};

export type Failures = ReturnType<typeof createFailures>;
