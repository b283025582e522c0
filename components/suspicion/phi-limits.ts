import { useTranslations } from '#components/translations.tsx';
import type { NodeState } from '#lib/model/clusters/node.ts';
import type { NodeDto } from '#lib/status/schema.ts';

/**
 * The limits that apply to a node, as lines in a chart of φ, and the value at which to cut off the curve. There is no
 * line "down" where it isn't known, or where something other than silence made the node down.
 */
export const usePhiLimits = (
  state: NodeState,
  { phi, suspectLimit, downLimit, limits }: NodeDto['suspicion'],
) => {
  const t = useTranslations();
  const down = state === 'down' && (phi ?? 0) < (limits?.downPhi ?? 0) ? undefined : limits?.downPhi;
  const lineAt = (limit: number, kind: 'suspect' | 'down') => ({
    value: limit,
    text: t(`ui.${kind}-at`, { limit }),
    stroke: `var(--st-${kind})`,
    ink: `var(--st-${kind}-ink)`,
  });
  return {
    limits: [
      ...(suspectLimit < (down ?? Infinity) ? [lineAt(suspectLimit, 'suspect')] : []),
      ...(down === undefined ? [] : [lineAt(down, 'down')]),
    ],
    top: Math.ceil(1.25 * Math.max(suspectLimit, down ?? downLimit)),
  };
};
