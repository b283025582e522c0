import type { OnKubernetes } from '../pod-preset.ts';

export const KUBERNETES: OnKubernetes = {
  ports: [{ names: ['https', 'http'], number: 9200 }],
  // Both of its Secrets with logins also have a superuser's, so none is proposed.
  presets: [
    {
      name: 'ECK',
      labels: { 'common.k8s.elastic.co/type': ['elasticsearch'] },
      namedBy: ['elasticsearch.k8s.elastic.co/cluster-name'],
      serverNameSuffix: '-es-http',
    },
  ],
};
