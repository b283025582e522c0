import { z } from 'zod';

const MAX_MS = 86_400_000;

/** When a silent node of a check or cluster is down. Null: as the configuration says for all nodes. */
export const sensitivitySettings = z.object({
  tolerateMs: z.int().min(0).max(MAX_MS).nullish(),
  maxSilenceMs: z.int().min(1).max(MAX_MS).nullish(),
  /** False verdicts of down per node in 30 days. */
  budget: z.number().positive().nullish(),
});
type SensitivitySettings = z.infer<typeof sensitivitySettings>;

/** Picks these settings from an edit, and the absent ones from what is stored. Those that are reset are undefined. */
export const mergedSensitivity = (
  stored: SensitivitySettings,
  edit: SensitivitySettings,
): SensitivitySettings => {
  const { tolerateMs = stored.tolerateMs, maxSilenceMs = stored.maxSilenceMs, budget = stored.budget } = edit;
  return {
    tolerateMs: tolerateMs ?? undefined,
    maxSilenceMs: maxSilenceMs ?? undefined,
    budget: budget ?? undefined,
  };
};

/** The settings as the `detection` of a job or cluster in `quorate.yml`; undefined if there are none. */
export const detectionOf = ({ tolerateMs, maxSilenceMs, budget }: SensitivitySettings): object | undefined =>
  (tolerateMs ?? maxSilenceMs ?? budget) == null
    ? undefined
    : {
        tolerate: tolerateMs == null ? undefined : `${tolerateMs}ms`,
        max_silence: maxSilenceMs == null ? undefined : `${maxSilenceMs}ms`,
        budget: budget ?? undefined,
      };
