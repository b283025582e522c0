import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';
import { isImageUrl } from '#lib/model/image-url.ts';
import { MAX_LINKS, MAX_LOGO } from '#lib/model/status-page-limits.ts';

/** Schemas of `/api/status-pages`, `/api/status-notices` and `/status/<page>/data`. */

const line = z.string().trim().min(1, 'can’t be empty').max(200);
const time = z.iso.datetime({ offset: true });
const areDistinct = (texts: readonly string[]): boolean => new Set(texts).size === texts.length;

const link = z.object({
  text: line,
  url: z
    .string()
    .trim()
    .max(2000)
    .refine(
      (url) => /^(?:https?:\/\/|mailto:)\S+$/i.test(url) && URL.canParse(url),
      'begin it with https://, http:// or mailto:, as in https://example.com/help',
    ),
});
const logo = z
  .string()
  .max(MAX_LOGO, 'use a file of at most 29 kB')
  .refine(isImageUrl, 'send a PNG, JPEG, GIF, WebP or SVG file as a URL such as data:image/png;base64,…')
  .nullable();

/** A change without one of its optional fields keeps that field. */
export const PageDraftSchema = z.object({
  /** The page is at `/status/<slug>`. */
  slug: z
    .string()
    .regex(/^[a-z\d][a-z\d-]{0,62}$/, 'use up to 63 lowercase letters, digits and -, as in acme-cloud'),
  title: line,
  description: z.string().trim().max(2000).default(''),
  isPublished: z.boolean().default(false),
  /** How many days of history it shows. */
  days: z.int().min(1).max(90).default(14),
  /** Whether a failure that clients don't notice, such as that of one follower, is published. A new page doesn't. */
  showsLostRedundancy: z.boolean().optional(),
  /** A `data:` URL; null: none. */
  logo: logo.optional(),
  /** They stand at the top of the page. */
  links: z.array(link).max(MAX_LINKS).optional(),
  /** Clusters and checks by their id, in the order of the page, each with the name that the public sees. */
  components: z
    .array(
      z.object({
        cluster: z.string().max(500),
        name: line,
        /** Whether its title replaces the name while it has one. Absent: only if the name is its id. */
        followsTitle: z.boolean().optional(),
        /** The heading that it stands under. Absent or empty: none. */
        group: z.string().trim().max(200).optional(),
      }),
    )
    .min(1, 'choose at least one cluster or check')
    .max(100)
    .refine((all) => areDistinct(all.map(({ cluster }) => cluster)), 'list each cluster or check once')
    .refine((all) => areDistinct(all.map(({ name }) => name)), 'give each a different public name'),
});
export type PageDraft = z.output<typeof PageDraftSchema>;

const stored = { id: z.string(), version: z.int(), changedAt: instant };

export const PageSchema = PageDraftSchema.extend({
  ...stored,
  // Pages that were stored without this choice have always published it.
  showsLostRedundancy: z.boolean().default(true),
  logo: logo.default(null),
  links: z.array(link).default([]),
});
export type StatusPage = z.output<typeof PageSchema>;

export const INCIDENT_STATES = ['investigating', 'identified', 'monitoring', 'resolved'] as const;
export const MAINTENANCE_STATES = ['scheduled', 'completed', 'canceled'] as const;

export const UpdateDraftSchema = z.object({
  state: z.enum([...INCIDENT_STATES, ...MAINTENANCE_STATES]),
  text: z.string().trim().min(1, 'can’t be empty').max(4000),
});
export type UpdateDraft = z.output<typeof UpdateDraftSchema>;
const UpdateSchema = UpdateDraftSchema.extend({ at: instant });

export const NoticeDraftSchema = z.object({
  /** The id of its page. */
  page: z.string(),
  title: line,
  /** Which of the page's clusters and checks it concerns. */
  clusters: z.array(z.string().max(500)).max(100).default([]),
  /** When a maintenance is planned; null: the notice is about an incident. */
  window: z.object({ startsAt: time, endsAt: time }).nullable().default(null),
  /** The incident of Quorate that it was written for. It isn't published. */
  incident: z.string().max(50).nullable().default(null),
  /** Oldest first. Without `at`: now. */
  updates: z.array(UpdateDraftSchema.extend({ at: time.optional() })).min(1),
});
export type NoticeDraft = z.output<typeof NoticeDraftSchema>;

export const NoticeSchema = NoticeDraftSchema.extend({ ...stored, updates: z.array(UpdateSchema) });
export type Notice = z.output<typeof NoticeSchema>;

/** Worst first. */
export const PUBLIC_STATES = ['outage', 'unknown', 'degraded', 'maintenance', 'operational'] as const;
export type PublicState = (typeof PUBLIC_STATES)[number];

/** The share of the observed time in which it was available, in percent and rounded down; null: it wasn't observed. */
const uptimePercent = z.number().nullable();

/** Only some writes fail in this outage. */
const isPartial = z.literal(true).optional();

/** All that the public learns. Each text in it was written for the page. */
export const PublicStatusSchema = z.object({
  title: z.string(),
  description: z.string(),
  links: z.array(z.object({ text: z.string(), url: z.string() })),
  /** `incident`: a notice is open, but nothing that Quorate monitors is worse. */
  state: z.enum([...PUBLIC_STATES, 'incident']),
  components: z.array(
    z.object({
      name: z.string(),
      group: z.string().optional(),
      state: z.enum(PUBLIC_STATES),
      isPartial,
      uptimePercent,
      /** Days in UTC, oldest first. */
      days: z.array(z.object({ date: z.iso.date(), uptimePercent })),
    }),
  ),
  /** As Quorate detected them, newest first. `to` is null while one goes on. */
  outages: z.array(z.object({ component: z.string(), from: instant, to: instant.nullable(), isPartial })),
  /** Newest first, like their updates. */
  notices: z.array(
    NoticeSchema.pick({ id: true, title: true, window: true, updates: true, changedAt: true }).extend({
      phase: z.enum(['current', 'upcoming', 'past']),
      components: z.array(z.string()),
    }),
  ),
});
export type PublicStatus = z.output<typeof PublicStatusSchema>;
