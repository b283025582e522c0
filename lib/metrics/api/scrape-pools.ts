import 'server-only';

import { parse, stringify } from 'yaml';
import { z } from 'zod';

import { ApiError } from '#lib/http/prometheus/envelope.ts';
import { required } from '#lib/http/prometheus/params.ts';
import { prometheusRoute } from '#lib/http/prometheus/route.ts';

import { live } from './services.ts';

const jobs = z.object({ scrape_configs: z.array(z.looseObject({ job_name: z.string() })).nullish() });

export const scrapePoolRoutes = [
  prometheusRoute('/api/v1/scrape_pools', {
    summary: 'Names of the scrape jobs',
    data: z.object({ scrapePools: z.array(z.string()) }),
    handle: async () => ({ data: JSON.stringify({ scrapePools: live().config().scrapeJobs.toSorted() }) }),
  }),
  prometheusRoute('/api/v1/scrape_pools/config', {
    summary: 'A scrape job as the configuration file has it, with its secrets masked',
    query: {
      scrapePool: required('the scrape job', (value) => {
        if (value === '') throw new ApiError('bad_data', 'no scrapePool parameter provided');
        return value;
      }),
    },
    data: z.object({ yaml: z.string() }),
    handle: async ({ query: { scrapePool } }) => {
      const { scrape_configs: all } = jobs.parse(parse(live().configText()) ?? {});
      const job = all?.find(({ job_name: name }) => name === scrapePool);
      if (job === undefined)
        throw new ApiError(
          'bad_data',
          `error retrieving scrape config: scrape pool ${JSON.stringify(scrapePool)} not found`,
        );
      return { data: JSON.stringify({ yaml: stringify(job) }) };
    },
  }),
];
