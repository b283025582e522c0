import { charts } from '../pod-preset.ts';
import type { OnKubernetes } from '../pod-preset.ts';

const TLS = /^(?:REDIS|VALKEY)_TLS_ENABLED=yes/;

export const WITH_SENTINEL: OnKubernetes = {
  ports: [
    { names: ['redis', 'valkey', 'redis-tls'], number: 6379, isOptional: true },
    {
      names: ['redis-sentinel', 'valkey-sentinel', 'sentinel', 'sentinel-tls'],
      number: 26_379,
      isOptional: true,
      suffix: 'sentinel',
    },
  ],
  tlsSetting: TLS,
  presets: charts(
    ['redis', 'valkey', 'redis-ha', 'redis-sentinel'],
    ['node', 'master', 'primary', 'replica', 'redis', 'server', 'sentinel'],
    {
      login: {
        secret: (_cluster, owner) => owner.replace(/-(?:node|master|primary|replicas|server)$/, ''),
        passwordKey: 'auth',
      },
    },
  ),
};

export const AS_CLUSTER: OnKubernetes = {
  ports: [{ names: ['tcp-redis'], number: 6379 }],
  tlsSetting: TLS,
  presets: charts(['redis-cluster', 'valkey-cluster'], [], { login: { secret: (_cluster, owner) => owner } }),
};
