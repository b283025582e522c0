import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import type { Accounts } from '#lib/accounts/accounts.ts';
import type { Reporter } from '#lib/accounts/reporter-tokens.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Objects } from '#lib/storage/objects.ts';

import { Contact } from '../contact.ts';
import type { Moment, Remembered } from '../contact.ts';
import type { Site } from '../ranking.ts';
import type { Receipt, Report } from '../report.ts';
import type { SiteFlags } from './site-series.ts';

const contactRecord = z.object({
  id: z.string(),
  remembered: z.object({
    url: z.string().nullable(),
    isOverdue: z.boolean(),
    isDuplicated: z.boolean(),
    knownAt: z.number().nullable(),
  }),
});

/** The hub reads its clock at least every two seconds, unless it stands still. */
const LONGEST_STEP_MS: Ms = 3000;
/** After a start, all sites connect at once. While they keep arriving, the others may be waiting behind them. */
const ARRIVAL_MS: Ms = 10_000;

/** A site that is added again under its former name starts anew. */
const idOf = ({ name, createdAt }: Reporter): string => `${name}/${createdAt}`;

export interface HubOptions {
  readonly objects: Objects;
  readonly tokens: Accounts['reporters'];
  readonly clock: Clock;
  /** False on a standby, which neither gets nor sends reports. */
  readonly isActive: () => boolean;
  /** Whether sites may report to a leader that this replica doesn't reach. Those that it hasn't heard stay awaited. */
  readonly isInterim: () => boolean;
}

/** The sites that report to this instance. Their summaries are only in memory: sites repeat them on request. */
export const openHub = ({ objects, tokens, clock, isActive, isInterim }: HubOptions) => {
  const records = objects.collection({ name: 'site_contact', schema: contactRecord, idOf: ({ id }) => id });
  const contacts = new Map<string, Contact>();
  let last: Moment = { wall: clock.wall(), mono: clock.mono(), listened: 0 };
  let catchingUpUntil: Ms = 0;

  const moment = (): Moment => {
    const mono = clock.mono();
    const stepMs = isActive() && mono > catchingUpUntil ? Math.min(mono - last.mono, LONGEST_STEP_MS) : 0;
    last = { wall: clock.wall(), mono, listened: last.listened + stepMs };
    return last;
  };
  const contactOf = (site: Reporter, now: Moment): Contact => {
    const id = idOf(site);
    const contact = contacts.get(id) ?? new Contact(site.createdAt, now);
    contacts.set(id, contact);
    return contact;
  };
  const storedOf = (site: Reporter): Remembered | null => records.get(idOf(site))?.remembered ?? null;
  const siteOf = (site: Reporter, now: Moment): Site => ({
    name: site.name,
    ...contactOf(site, now).standing(storedOf(site), now),
  });
  const existing = (name: string): Reporter => {
    const site = tokens.get('site', name);
    if (site === undefined) throw refusal('not-found', `there is no site "${name}"`);
    return site;
  };
  const list = (): Site[] => {
    const now = moment();
    return tokens.list('site').map((site) => siteOf(site, now));
  };
  const remember = (): void => {
    const now = moment();
    const sites = tokens.list('site');
    const ids = new Set(sites.map(idOf));
    for (const id of contacts.keys()) if (!ids.has(id)) contacts.delete(id);
    const removed = records.all().filter(({ id }) => !ids.has(id));
    const changed = sites.flatMap((site) => {
      const stored = storedOf(site);
      const remembered = contactOf(site, now).remembered(stored, now);
      return remembered === null || isDeepStrictEqual(remembered, stored)
        ? []
        : { id: idOf(site), remembered };
    });
    if (changed.length + removed.length === 0) return;
    objects.changeNow(() => {
      records.put(...changed);
      for (const { id } of removed) records.remove(id);
    });
  };
  return {
    list,
    /** @throws with code `not-found` */
    get: (name: string): Site => siteOf(existing(name), moment()),
    /** @throws with code `not-found` */
    hear: (name: string, report: Report): Receipt => {
      const now = moment();
      const site = existing(name);
      const wasAwaited = siteOf(site, now).state === 'awaited';
      const needsSummary = contactOf(site, now).hear(report, now);
      if (wasAwaited && siteOf(site, now).state === 'current') catchingUpUntil = now.mono + ARRIVAL_MS;
      return { site: name, needsSummary };
    },
    /** Stores what has changed, and returns what the rules need. Call it every two seconds. */
    review: (): SiteFlags[] => {
      if (!isActive()) {
        contacts.clear();
        return [];
      }
      if (isInterim()) for (const [id, contact] of contacts) if (!contact.isHeard()) contacts.delete(id);
      remember();
      return list().map(({ name, state, isOverdue, isDuplicated }) => ({
        name,
        isCurrent: state === 'current',
        isOverdue,
        isDuplicated,
      }));
    },
  };
};
export type Hub = ReturnType<typeof openHub>;
