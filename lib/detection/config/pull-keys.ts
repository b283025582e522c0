import { z } from 'zod';

import type { AccessReader, Path } from '#lib/config/access.ts';
import { httpKeys, httpOptionsOf } from '#lib/config/http-keys.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import { compileRegex } from '#lib/model/strings/regex.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';

import type { PullConfig } from '../monitor-config.ts';

const text = z.string().min(1);

/** The request of an HTTP heartbeat, and the conditions on its response. */
export const pullKeys = z.strictObject({
  scheme: z.enum(['http', 'https']).default('http'),
  path: z.string().startsWith('/', 'a path begins with /').default('/'),
  status: z
    .array(numeric(z.int().min(100).max(599)))
    .min(1)
    .optional(),
  method: z.enum(['GET', 'HEAD', 'POST', 'PUT', 'OPTIONS']).optional(),
  body: text.optional(),
  content_type: text.optional(),
  body_contains: text.optional(),
  body_matches: text
    .superRefine((pattern, context) => {
      const regex = compileRegex(pattern);
      if ('error' in regex) context.addIssue({ code: 'custom', message: regex.error });
    })
    .optional(),
  body_json: z.record(text, z.union([z.string(), z.number(), z.boolean()]).transform(String)).optional(),
  max_response_time: positive.optional(),
  ...httpKeys,
});

/** Reports settings that contradict each other to `reader`. */
export const pullConfig = (pull: z.infer<typeof pullKeys>, at: Path, reader: AccessReader): PullConfig => {
  const { scheme, path, status = [], method, body, content_type: contentType } = pull;
  const {
    body_contains: contains,
    body_matches: matches,
    body_json: json,
    max_response_time: withinMs,
  } = pull;
  if (method === 'HEAD' && (contains ?? matches ?? json) !== undefined)
    reader.report([...at, 'method'], 'a response to HEAD has no body to check; use GET');
  if (contentType !== undefined && body === undefined)
    reader.report([...at, 'content_type'], 'content_type needs body');
  const check = { method, body, contentType, contains, matches, json, withinMs };
  const http = httpOptionsOf(pull, at, reader);
  // A redirect that is expected is the answer.
  const followRedirects = http.followRedirects && !status.some((code) => code >= 300 && code < 400);
  const headers = Object.fromEntries(
    Object.entries(http.headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
  return {
    kind: 'http',
    scheme,
    path,
    status,
    access: { ...reader.read(pull, at), http: { ...http, headers, followRedirects } },
    ...(Object.values(check).some((value) => value !== undefined) ? { check } : {}),
  };
};
