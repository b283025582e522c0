import { z } from 'zod';

import { pullKeys } from '#lib/detection/config/pull-keys.ts';
import type { Frozen } from '#lib/model/frozen.ts';

const text = z.string().max(1000);

/** The method of an HTTP check, and the conditions on its response. An empty value or 0 means none. */
export const checkSettings = z.object({
  method: pullKeys.shape.method,
  bodyContains: text.optional(),
  /** An RE2 pattern. */
  bodyMatches: text.optional(),
  /** Values by their path with dots. */
  bodyJson: z.record(text.min(1), text).optional(),
  maxResponseMs: z.int().min(0).max(60_000).optional(),
});
type CheckSettings = Frozen<z.infer<typeof checkSettings>>;

/** Picks these settings from an edit, and the absent ones from what is stored. */
export const mergedCheck = (stored: CheckSettings, edit: CheckSettings): CheckSettings => ({
  method: edit.method ?? stored.method,
  bodyContains: edit.bodyContains ?? stored.bodyContains,
  bodyMatches: edit.bodyMatches ?? stored.bodyMatches,
  bodyJson: edit.bodyJson ?? stored.bodyJson,
  maxResponseMs: edit.maxResponseMs ?? stored.maxResponseMs,
});

/** The settings with the keys of `quorate.yml`. Defaults are undefined. */
export const pullSettingsOf = ({
  method,
  bodyContains,
  bodyMatches,
  bodyJson = {},
  maxResponseMs,
}: CheckSettings) => ({
  method: method === 'GET' ? undefined : method,
  body_contains: bodyContains || undefined,
  body_matches: bodyMatches || undefined,
  body_json: Object.keys(bodyJson).length === 0 ? undefined : bodyJson,
  max_response_time: maxResponseMs ? `${maxResponseMs}ms` : undefined,
});
