import type { NodeId } from '#lib/model/clusters/node.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Text } from '#lib/model/text.ts';

import type { Input } from '../machine.ts';
import { whyKept } from '../nodes/source.ts';
import type { MonitorState } from '../state.ts';

/**
 * Retires pushed nodes.
 * @param keep stores what the monitor has learned, and says whether it could
 */
export const createForget =
  (state: MonitorState, step: (input: Input) => unknown, keep: () => Promise<boolean>) =>
  async (node: NodeId): Promise<Text | null> => {
    const why = whyKept(state, node);
    if (why !== null) return why;
    step({ kind: 'forgotten', node });
    if (!(await keep()))
      throw refusal(
        'unavailable',
        `${node} is forgotten, but that couldn’t be stored, so a restart may bring it back`,
      );
    return null;
  };
