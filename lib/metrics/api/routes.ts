import { z } from 'zod';

import { iso } from '#lib/http/dto.ts';
import { parseWith, text } from '#lib/http/query.ts';
import type { Reject } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { RelabelStepsSchema, RemoteWritesSchema, TargetsSchema } from './schema.ts';
import { readRelabelSteps, readTargets, TARGETS_QUERY } from './scrape-targets.ts';
import { live } from './services.ts';

const labelSet = z.record(z.string(), z.string());

const parseLabels = (json: string, reject: Reject): Labels => {
  try {
    return labelSet.parse(JSON.parse(json));
  } catch {
    return reject('isn’t a JSON object of texts. Example: {"__address__":"10.0.0.1:9100"}');
  }
};

export const metricRoutes = [
  route('get /api/remote-writes', {
    summary: 'The servers that get all samples, and how far each has them',
    answer: RemoteWritesSchema,
    handle: async () => ({
      destinations: (await live().remoteWrite.destinations()).map(
        ({ shards: _shards, sentUntil, ...each }) => ({
          ...each,
          sentUntil: iso(sentUntil),
        }),
      ),
    }),
  }),
  route('get /api/v1/targets', {
    summary: 'Scrape targets in Prometheus format; unknown past values are empty',
    query: TARGETS_QUERY,
    answer: TargetsSchema,
    handle: ({ query }) => readTargets(query),
  }),
  route('get /api/v1/targets/relabel_steps', {
    summary: 'What each relabeling rule of a scrape job does to labels, in Prometheus format',
    query: {
      scrapePool: text('the scrape job'),
      labels: parseWith(parseLabels).describe('the discovered labels of a target, as a JSON object'),
    },
    answer: RelabelStepsSchema,
    handle: ({ query }) => readRelabelSteps(query.scrapePool ?? '', query.labels),
  }),
];
