import { z } from 'zod';

import { TextSchema } from '#lib/http/schema.ts';

const FoundClusterSchema = z.object({
  id: z.string(),
  namespace: z.string(),
  system: z.string().nullable(),
  systemName: z.string().nullable(),
  foundBy: z.string().nullable().describe('The operator or chart whose labels it has; null: an annotation'),
  state: z.enum(['monitored', 'configured', 'creating', 'checking', 'needs-login', 'unreadable', 'stopped']),
  configuredAs: z.string().nullable().describe('The entry that monitors its pods instead'),
  pods: z.object({ wanted: z.number(), ready: z.number() }),
  error: z.string().nullable().describe('Why it or its Secret can’t be read'),
  problems: z.array(TextSchema).describe('What is wrong with its annotations, or keeps it from starting'),
  loginCommands: z
    .array(z.string())
    .describe('The commands that give Quorate a login for it; empty if it has one'),
});
export type FoundClusterDto = z.infer<typeof FoundClusterSchema>;

export const KubernetesSchema = z.object({
  isEnabled: z.boolean(),
  isListed: z.boolean().describe('Whether the pods were listed since the start'),
  errors: z.array(z.string()).describe('Why the API can’t be read'),
  clusters: z.array(FoundClusterSchema),
});
export type KubernetesDto = z.infer<typeof KubernetesSchema>;
