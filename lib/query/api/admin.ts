import 'server-only';

import { z } from 'zod';

import { ApiError } from '#lib/http/prometheus/envelope.ts';
import { GO_BOOLEANS, optional, optionalTime } from '#lib/http/prometheus/params.ts';
import { prometheusRoute } from '#lib/http/prometheus/route.ts';
import { flags } from '#lib/runtime/flags.ts';

import { NamedSelectorsSchema } from './selectors.ts';
import { live } from './services.ts';

const assertEnabled = (): void => {
  if (!flags().adminApi) throw new ApiError('unavailable', 'admin APIs disabled', 500);
};

const posted = [
  prometheusRoute('/api/v1/admin/tsdb/delete_series', {
    summary: 'Deletes samples of series. Their disk space is free after `clean_tombstones`',
    before: assertEnabled,
    query: {
      'match[]': NamedSelectorsSchema.describe('series, as in `up{job="a"}`'),
      start: optionalTime('start', 'only samples from then on'),
      end: optionalTime('end', 'only samples until then'),
    },
    data: null,
    handle: async ({ query: { 'match[]': selectors, start, end } }) => {
      if (selectors.length === 0) throw new ApiError('bad_data', 'no match[] parameter provided');
      await live().admin.deleteSeries(
        selectors,
        start ?? Number.MIN_SAFE_INTEGER,
        end ?? Number.MAX_SAFE_INTEGER,
      );
      return { data: null };
    },
  }),
  prometheusRoute('/api/v1/admin/tsdb/clean_tombstones', {
    summary: 'Removes deleted samples from the disk',
    before: assertEnabled,
    data: null,
    handle: async ({ request }) => {
      await live().admin.cleanTombstones(request.signal);
      return { data: null };
    },
  }),
  prometheusRoute('/api/v1/admin/tsdb/snapshot', {
    summary: 'Copies the data folder into `snapshots` there. Quorate can be started with the copy',
    before: assertEnabled,
    query: {
      skip_head: optional(
        'whether to leave out the newest samples, which aren’t in a block yet',
        (value, reject) =>
          GO_BOOLEANS.get(value) ??
          reject(
            `unable to parse boolean 'skip_head' argument: strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`,
          ),
      ),
    },
    data: z.object({ name: z.string() }),
    handle: async ({ request, query }) => {
      const name = await live().admin.snapshot(query.skip_head ?? false, request.signal);
      return { data: JSON.stringify({ name }) };
    },
  }),
];

/** Changes to stored samples. They need `--web.enable-admin-api`, as in Prometheus. */
export const adminRoutes = posted.flatMap((route) => [
  { ...route, method: 'post', form: true, access: 'administer' } as const,
  { ...route, method: 'put', access: 'administer' } as const,
]);
