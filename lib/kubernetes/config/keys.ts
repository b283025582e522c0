import path from 'node:path';

import { z } from 'zod';

import type { Ms } from '#lib/model/time.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';

export const kubernetesKeys = z.strictObject({
  enabled: flag.default(true).describe('With `false`, the other keys have no effect.'),
  kubeconfig_file: z
    .string()
    .min(1)
    .optional()
    .describe('`--kubeconfig` replaces it. Default: the service account of Quorate’s pod'),
  namespaces: z
    .array(z.string().regex(/^[a-z\d][a-z\d-]{0,62}$/, 'is no name of a namespace; write for example shop'))
    .default([])
    .describe('Where to look for clusters. Default: everywhere'),
  read_logs: flag
    .default(false)
    .describe('Reads the last lines of a pod that is in trouble. That needs the right to `get` `pods/log`.'),
  return_within: positive
    .default(900_000)
    .describe(
      'How long a drained or replaced pod has to return, and a new cluster to come up, before somebody is paged.',
    ),
});

export interface KubernetesConfig {
  /** An absolute path; null: the service account of the pod. */
  readonly kubeconfig: string | null;
  /** Empty: all. */
  readonly namespaces: readonly string[];
  readonly returnWithinMs: Ms;
  readonly readsLogs: boolean;
}

/** Null: it is off. `--kubeconfig` turns it on. @param file that of the configuration */
export const kubernetesConfig = (
  given: z.infer<typeof kubernetesKeys> | null | undefined,
  file: string | null,
): KubernetesConfig | null => {
  const byFlag = process.env.QUORATE_KUBECONFIG || null;
  if (given?.enabled !== true && byFlag === null) return null;
  const {
    kubeconfig_file: named,
    namespaces,
    return_within: returnWithinMs,
    read_logs: readsLogs,
  } = given ?? kubernetesKeys.parse({});
  const inFile = named === undefined ? null : path.resolve(path.dirname(file ?? '.'), named);
  return { kubeconfig: byFlag ?? inFile, namespaces, returnWithinMs, readsLogs };
};
