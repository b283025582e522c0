import { z } from 'zod';

import { flag } from '#lib/model/yaml/scalar.ts';

const origin = z.string().refine(
  (text) => {
    const url = URL.parse(text);
    return url !== null && url.origin === text;
  },
  { message: 'isn’t a valid origin. Use scheme, host and port only, for example https://grafana.example' },
);
/** The keys for embedded panels at the top of `quorate.yml`. */
export const embedKeys = z.strictObject({
  embed: z
    .strictObject({ allowed_origins: z.array(origin).default([]), allow_unsigned: flag.default(false) })
    .nullish(),
});
