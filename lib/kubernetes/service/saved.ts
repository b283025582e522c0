import path from 'node:path';

import { z } from 'zod';

import { hostPort } from '#lib/model/targets/host-port-schema.ts';
import { readJsonFile, writeJsonFile } from '#lib/runtime/json-file.ts';
import { writeFailed } from '#lib/runtime/troubles.ts';

import { STATES } from '../admission.ts';
import { knownServiceShape } from '../service-reports.ts';
import { trackedShape } from '../tracking.ts';

const memberShape = z.object({
  node: z.string(),
  title: z.string().optional(),
  address: hostPort,
  zone: z.string().nullable(),
  host: z.string().nullable(),
  aliases: z.array(z.string()).readonly().optional(),
  isGone: z.literal(true).optional(),
  isUndiscovered: z.literal(true).optional(),
});

const savedShape = z.object({
  /** The kubeconfig and the namespaces that it is of. */
  source: z.string(),
  pods: z.array(trackedShape).readonly(),
  services: z.array(knownServiceShape).readonly().default([]),
  clusters: z
    .array(
      z.object({
        key: z.string(),
        state: z.enum(STATES),
        wasWatched: z.boolean().optional(),
        waitingSince: z.number().optional(),
        name: z.string(),
        system: z.string(),
        scheme: z.enum(['http', 'https']),
        members: z.array(memberShape).readonly(),
        ips: z.array(z.string()).readonly(),
      }),
    )
    .readonly(),
});
export type Saved = z.infer<typeof savedShape>;

/** What discovery last knew, without credentials: for a start while the API is away, and for pods that went meanwhile. */
export const openSaved = (folder: string) => {
  const file = path.join(folder, 'kubernetes.json');
  let written = '';
  return {
    read: (): Saved | null => readJsonFile(file, savedShape),
    /** A failure is reported, not thrown. */
    write: (saved: Saved): void => {
      const text = JSON.stringify(saved);
      try {
        if (text !== written) writeJsonFile(file, saved);
        written = text;
      } catch (cause) {
        writeFailed(file, cause);
      }
    },
  };
};
