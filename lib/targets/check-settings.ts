import { z } from 'zod';

import { pullKeys } from '#lib/detection/config/pull-keys.ts';
import type { Frozen } from '#lib/model/frozen.ts';
import { DNS_RCODES, DNS_TYPES, dnsName } from '#lib/model/targets/dns-check.ts';

const text = z.string().max(1000);

/** What a check requests, and the conditions on the response. An empty value or 0 means none. */
export const checkSettings = z.object({
  method: pullKeys.shape.method,
  bodyContains: text.optional(),
  /** An RE2 pattern. */
  bodyMatches: text.optional(),
  /** Values by their path with dots. */
  bodyJson: z.record(text.min(1), text).optional(),
  maxResponseMs: z.int().min(0).max(60_000).optional(),
  /** Empty: the whole server. */
  grpcService: text.trim().optional(),
  dnsName: dnsName.optional(),
  dnsType: z.enum(DNS_TYPES).optional(),
  dnsRcode: z.enum(DNS_RCODES).optional(),
  /** Records that must all be in the response. */
  dnsAnswers: z.array(text.min(1)).max(100).readonly().optional(),
  /** Null: any. */
  ipVersion: z.literal([4, 6]).nullish(),
});
type CheckSettings = Frozen<z.infer<typeof checkSettings>>;

/** Picks these settings from an edit, and the absent ones from what is stored. */
export const mergedCheck = (stored: CheckSettings, edit: CheckSettings): CheckSettings => ({
  method: edit.method ?? stored.method,
  bodyContains: edit.bodyContains ?? stored.bodyContains,
  bodyMatches: edit.bodyMatches ?? stored.bodyMatches,
  bodyJson: edit.bodyJson ?? stored.bodyJson,
  maxResponseMs: edit.maxResponseMs ?? stored.maxResponseMs,
  grpcService: edit.grpcService ?? stored.grpcService,
  dnsName: edit.dnsName ?? stored.dnsName,
  dnsType: edit.dnsType ?? stored.dnsType,
  dnsRcode: edit.dnsRcode ?? stored.dnsRcode,
  dnsAnswers: edit.dnsAnswers ?? stored.dnsAnswers,
  ipVersion: edit.ipVersion === null ? undefined : (edit.ipVersion ?? stored.ipVersion),
});

/** The settings of a DNS check with the keys of `quorate.yml`. Defaults are undefined. */
export const dnsSettingsOf = ({ dnsName: name, dnsType, dnsRcode, dnsAnswers = [] }: CheckSettings) => ({
  name,
  type: dnsType === 'A' ? undefined : dnsType,
  rcode: dnsRcode === 'NOERROR' ? undefined : dnsRcode,
  answers: dnsAnswers.length === 0 ? undefined : dnsAnswers,
});

/** The settings of an HTTP check with the keys of `quorate.yml`. Defaults are undefined. */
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
