import type { Labels } from '#lib/model/series/labels.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { PodPreset } from '#lib/systems/pod-preset.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';
import type { System } from '#lib/systems/system.ts';

export interface Recognized {
  readonly system: System;
  readonly preset: PodPreset;
}

/** The operator or chart that gives a pod these labels; null: none that is known. */
export const presetOf = (labels: Labels): Recognized | null => {
  for (const system of SYSTEMS)
    for (const preset of system.kubernetes?.presets ?? [])
      if (Object.entries(preset.labels).every(([name, values]) => values.includes(labelOf(labels, name))))
        return { system, preset };
  return null;
};
