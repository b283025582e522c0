import { charts } from '../pod-preset.ts';
import type { OnKubernetes } from '../pod-preset.ts';

export const KUBERNETES: OnKubernetes = {
  ports: [{ names: ['http', 'https'], number: 8200 }],
  presets: charts(['vault', 'openbao'], ['server']),
};
