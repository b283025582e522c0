import { APP, COMPONENT, INSTANCE } from '../pod-preset.ts';
import type { OnKubernetes } from '../pod-preset.ts';

export const KUBERNETES: OnKubernetes = {
  ports: [{ names: ['mongodb'], number: 27_017 }],
  tlsSetting: /^--tlsMode=requireTLS$/,
  presets: [
    {
      name: 'Percona Operator for MongoDB',
      labels: {
        [APP]: ['percona-server-mongodb'],
        [COMPONENT]: ['mongod', 'cfg', 'arbiter', 'nonVoting', 'hidden'],
      },
      namedBy: [INSTANCE, 'app.kubernetes.io/replset'],
      login: { userKey: 'MONGODB_CLUSTER_MONITOR_USER', passwordKey: 'MONGODB_CLUSTER_MONITOR_PASSWORD' },
      serverNameSuffix: '',
    },
  ],
};
