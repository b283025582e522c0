import { z } from 'zod';

import { LEVELS } from '#lib/model/clusters/node.ts';
import { STATUSES } from '#lib/model/status.ts';

import { SITE_STATES } from '../contact.ts';
import { CountsSchema } from '../report.ts';

/** Schemas of `/api/sites…`. */

const level = z.enum(LEVELS);
const item = z.object({
  site: z.string(),
  id: z.string(),
  name: z.string(),
  /** As the site wrote it; may be empty. */
  text: z.string(),
  ageMs: z.number(),
  /** Its page on the site; null: the site has no `self.external_url`. */
  url: z.string().nullable(),
});
/** Only maintenance keeps it from being healthy. */
const isPlanned = z.boolean().optional();
const status = z.enum(STATUSES);
const cluster = item.extend({ level, isPlanned, status });
const problem = item.extend({ severity: z.enum(['critical', 'warning', 'info']) });
export type SiteItemDto = z.infer<typeof cluster> | z.infer<typeof problem>;

const row = z.object({
  name: z.string(),
  state: z.enum(SITE_STATES),
  /** That of its worst cluster. Like all its clusters and nodes, it is `unknown` unless the state is `current`. */
  level,
  isPlanned,
  /** The same, with its critical alerts. */
  status,
  /** Since its state was last known; null: never, or before the hub started. */
  ageMs: z.number().nullable(),
  url: z.string().nullable(),
  version: z.string().nullable(),
  counts: CountsSchema,
  /** The worst first; three in a list of sites. */
  clusters: z.array(cluster),
});
export type SiteRowDto = z.infer<typeof row>;

/** Texts, alerts and incidents are the last known ones. */
export const SiteSchema = row.extend({
  alerts: z.array(problem),
  incidents: z.array(problem),
  omitted: z.object({ clusters: z.number(), alerts: z.number(), incidents: z.number() }),
});
export type SiteDto = z.infer<typeof SiteSchema>;

const uplink = z.object({
  url: z.string(),
  /** What the hub calls this instance. Like the age of the last accepted report, null before the first one. */
  site: z.string().nullable(),
  ageMs: z.number().nullable(),
  /** Why the last report failed. */
  error: z.string().nullable(),
});
export type UplinkDto = z.infer<typeof uplink>;

export const SitesSchema = z.object({
  /** Like the next three, of all sites, whatever the query. */
  counts: CountsSchema.extend({ sites: CountsSchema.shape.clusters, plannedSites: z.number().optional() }),
  worst: row.nullable(),
  /** The ten most urgent ones of the sites that are current. */
  alerts: z.array(problem),
  incidents: z.array(problem),
  /** How many match the query. */
  found: z.number(),
  sites: z.array(row),
  next: z.string().nullable(),
  /** Where this instance reports; null: nowhere. */
  hub: uplink.nullable(),
});
export type SitesDto = z.infer<typeof SitesSchema>;
