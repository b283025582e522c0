import type { OnKubernetes } from '../pod-preset.ts';

export const KUBERNETES: OnKubernetes = {
  ports: [{ names: ['tcp-clients', 'tcp-clientstls'], number: 9092, isOptional: true }],
  // Only the brokers may ask the controllers.
  areSeeds: true,
  presets: [
    {
      name: 'Strimzi',
      labels: { 'strimzi.io/kind': ['Kafka'], 'strimzi.io/component-type': ['kafka'] },
      namedBy: ['strimzi.io/cluster'],
      serverNameSuffix: '-kafka-bootstrap',
    },
  ],
};
