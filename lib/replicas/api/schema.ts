import { z } from 'zod';

const ReplicaSchema = z.object({
  name: z.string(),
  url: z.string(),
  role: z.enum(['leader', 'standby']),
  version: z.string(),
  state: z.enum(['ok', 'silent', 'no-database', 'same-name']).describe('As the leader sees it'),
});
export type ReplicaDto = z.infer<typeof ReplicaSchema>;

export const ReplicasSchema = z.object({ replicas: z.array(ReplicaSchema) });
