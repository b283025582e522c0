import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

import type { FiringAlert } from '../alerts.ts';
import type { Fault, FaultKind } from './faults.ts';
import type { Service } from './services.ts';

/** A fault with its times. */
export interface Episode extends Fault {
  readonly kind: FaultKind;
  readonly from: Ms;
  readonly to: Ms;
}

/** What the judge knows about one service at one moment. */
export interface Moment {
  readonly now: Ms;
  readonly service: Service;
  /** Those that have begun. */
  readonly episodes: readonly Episode[];
  readonly status: ClusterStatus | undefined;
  /** Its status before the first fault. */
  readonly usual: ClusterStatus | undefined;
  readonly pages: readonly FiringAlert[];
}

// These limits repeat the manual. They aren't imported, so that a change of the product's own shows.
const MAX_OPEN = 6;
/** How many requests the waits let through to a server that ends none, during the longest fault. */
const MAX_THREADS = { member: 12, check: 14 };
const MAX_FAILED_LOGINS = 20;
const PAGED_MS: Ms = 40_000;
/** A gap of a minute is a warning. The rarest endpoint is read every 30 s, so its failures begin and show that much later. */
const WARNED_MS: Ms = 130_000;
/** After a wait: the rarest endpoint's interval and a second try, or the time for which an alert keeps firing. */
const SETTLED_MS: Ms = 40_000;
/** After a lost quorum, two writes must fail anew. */
const FAILED_ANEW_MS: Ms = 15_000;
/** A node that went down twice is unstable for twice as long as it ran in between. */
const UNSTABLE_MS: Ms = 120_000;

const hasRestarted = (episodes: readonly Episode[]): boolean =>
  episodes.some(({ kind }) => kind === 'restart');

const waitAfter = ({ waitMs, waitWith }: Episode, all: readonly Episode[]): Ms =>
  Math.max(waitMs, ...all.map(({ kind }) => waitWith?.[kind] ?? 0));

/** When the last wait that some faults leave behind must be over. */
const waitsEndAt = (some: readonly Episode[], all = some): Ms =>
  Math.max(0, ...some.map((each) => each.to + waitAfter(each, all)));

const kindsOf = (status: ClusterStatus | undefined): string =>
  [status?.level, ...(status?.findings ?? []).map(({ kind }) => kind)].join(' ');

const isAsUsual = ({ status, usual, pages }: Moment): boolean =>
  pages.length === 0 && kindsOf(status) === kindsOf(usual);

/** The endpoints that have been served before, but not since `from`. A write goes to any one server. */
const unservedSince = ({ servers, vital, ofClients, others }: Service, from: Ms): string[] =>
  [...vital, ...ofClients, ...others].flatMap((endpoint) => {
    const serving = servers.filter(({ servedAt }) => servedAt.has(endpoint));
    const late = serving.filter(({ servedAt }) => (servedAt.get(endpoint) ?? 0) < from);
    return endpoint === '/v3/kv/txn' && late.length < serving.length
      ? []
      : late.map(({ name }) => `${name} ${endpoint}`);
  });

/** What is not yet as before the faults; null: nothing. */
export const unrecovered = (moment: Moment): string | null => {
  const [unread] = unservedSince(moment.service, Math.max(0, ...moment.episodes.map(({ to }) => to)));
  if (unread !== undefined) return `${unread} isn’t read`;
  return isAsUsual(moment)
    ? null
    : [kindsOf(moment.status), ...moment.pages.map(({ rule }) => rule)].join(', ');
};

/** The four properties of the gate. Each returns how it is violated; null: it holds. */
export const PROPERTIES: Readonly<Record<string, (moment: Moment) => string | null>> = {
  'no harm': ({ now, service, episodes }) => {
    const rounds = 1 + episodes.filter(({ endsWaits, to }) => endsWaits && to <= now).length;
    for (const { name, hanging, failedLogins } of service.servers) {
      const open = [...hanging.keys()].filter(({ socket }) => !socket.destroyed).length;
      if (open > MAX_OPEN) return `${open} requests are open at ${name}`;
      if (hanging.size > rounds * MAX_THREADS[service.system === 'check' ? 'check' : 'member'])
        return `${hanging.size} threads of ${name} are taken`;
      if (failedLogins > rounds * MAX_FAILED_LOGINS) return `${failedLogins} logins have failed at ${name}`;
    }
    return null;
  },
  'no false page': ({ pages, episodes }) =>
    pages
      .map(({ rule, subject }) => `${rule} ${subject}`)
      .find((page) => !episodes.some(({ excuses }) => excuses?.test(page))) ?? null,
  'no false calm': (moment) => {
    const { now, episodes, pages, service, status } = moment;
    const visibleAt = waitsEndAt(
      episodes.filter(({ hides }) => hides),
      episodes,
    );
    const outage = episodes.find(
      ({ isOutage, from, to }) => isOutage && now < to && now >= Math.max(from, visibleAt) + PAGED_MS,
    );
    const over = episodes.filter(({ to }) => to <= now);
    const hasNewQuorum =
      service.members.length === 1 &&
      over.some(({ kind, to }) => kind === 'killed' && now < to + FAILED_ANEW_MS);
    if (outage !== undefined && pages.length === 0 && !hasNewQuorum)
      return `no page for “${outage.kind}”: ${kindsOf(status)}`;
    // A refused login has its own warning, after which a gap begins anew.
    const acceptedAt = over.find(({ kind }) => kind === 'password')?.to ?? 0;
    const isLasting = episodes.some(
      ({ from, to }) => Math.max(from, acceptedAt) + WARNED_MS <= now && now < to,
    );
    const [unread] = isLasting && !hasRestarted(episodes) ? unservedSince(service, now - WARNED_MS) : [];
    return unread !== undefined && isAsUsual(moment) ? `no warning that ${unread} isn’t read` : null;
  },
  recovery: (moment) => {
    const { now, episodes, status, pages } = moment;
    const isUnstable =
      episodes.filter(({ excuses }) => excuses).length > 1 &&
      pages.length === 0 &&
      kindsOf(status).endsWith('condition returning');
    return now < waitsEndAt(episodes) + (isUnstable ? UNSTABLE_MS : SETTLED_MS) ? null : unrecovered(moment);
  },
};
