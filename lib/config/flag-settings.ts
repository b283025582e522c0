import { z } from 'zod';

import { duration } from '#lib/model/yaml/duration-schema.ts';

import { size } from './value-keys.ts';

const httpUrl = z.url({
  protocol: /^https?$/,
  error: 'isn’t an http or https URL. Example: https://quorate.example',
});

const read = <Value>(flag: string, schema: z.ZodType<Value>, text: string | undefined): Value | undefined => {
  if (!text) return undefined;
  const { data, error } = schema.safeParse(text);
  const [issue] = error?.issues ?? [];
  if (issue === undefined) return data;
  throw new Error(`--${flag} ${issue.message}`);
};

/** The settings that Prometheus's flags give. @throws Error if one is invalid, which `quorate serve` finds out first */
export const flagSettings = (env: Readonly<Record<string, string | undefined>> = process.env) => ({
  externalUrl: read('web.external-url', httpUrl, env.QUORATE_EXTERNAL_URL),
  retention: {
    time: read('storage.tsdb.retention.time', duration, env.QUORATE_RETENTION_TIME),
    size: read('storage.tsdb.retention.size', size, env.QUORATE_RETENTION_SIZE),
  },
});
