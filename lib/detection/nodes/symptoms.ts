import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

/** A crash may be logged this long before the node is missed. */
const BEFORE_SILENCE_MS: Ms = 30_000;
/** If the node isn't silent, older symptoms are over. */
const RECENT_MS: Ms = 60_000;
/** Clocks differ, so a response only counts if it came this long after the node fell silent. */
const SURELY_LATER_MS: Ms = 5000;
const KEEP_MS: Ms = 3_600_000;

interface Known {
  readonly symptom: Symptom;
  /** On the monotonic clock. */
  readonly at: Ms;
}

/** What logs and traces last said about the nodes. */
export const createSymptoms = () => {
  const byNode = new Map<NodeId, Map<string, Known>>();
  return {
    take: (symptoms: readonly Symptom[], now: Instant): void => {
      for (const symptom of symptoms) {
        const known = byNode.get(symptom.node) ?? new Map<string, Known>();
        byNode.set(symptom.node, known);
        // How requests end replaces how they ended before. A line stays true.
        const key = symptom.kind === 'log' ? symptom.value : symptom.kind;
        known.delete(key);
        known.set(key, { symptom, at: now.mono - Math.max(0, now.wall - symptom.at) });
      }
      for (const [node, known] of byNode) {
        for (const [key, { at }] of known) if (now.mono - at > KEEP_MS) known.delete(key);
        if (known.size === 0) byNode.delete(node);
      }
    },
    /** Those that say something about the present, the latest first. @param silentMs how long the node has been silent */
    of: (node: NodeId, silentMs: Ms, now: Ms): readonly Symptom[] => {
      const silentSince = now - silentMs;
      return [...(byNode.get(node)?.values() ?? [])]
        .filter(({ symptom, at }) =>
          symptom.value === 'answered'
            ? at > silentSince + SURELY_LATER_MS
            : at > Math.min(silentSince - BEFORE_SILENCE_MS, now - RECENT_MS),
        )
        .toSorted((a, b) => b.at - a.at)
        .map(({ symptom }) => symptom);
    },
  };
};
