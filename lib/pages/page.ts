import 'server-only';

import { headers } from 'next/headers';
import { connection } from 'next/server';
import { cache } from 'react';

import type { SessionDto } from '#lib/accounts/api/schema.ts';
import { engineOrNull } from '#lib/engine/handle.ts';
import { promptOr, within } from '#lib/http/prompt.ts';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { isolated } from '#lib/messages/visible.ts';
import { isTimeZone } from '#lib/model/local-time.ts';
import type { Ms } from '#lib/model/time.ts';
import { namesBy, NO_NAMING } from '#lib/model/titles.ts';
import type { Naming, Titles } from '#lib/model/titles.ts';
import type { CriticalDto } from '#lib/status/critical-schema.ts';
import type { ClustersDto, StatusDto } from '#lib/status/schema.ts';
import type { TraceDto } from '#lib/traces/api/schema.ts';

import { server } from './server.ts';

/** The language and theme from the cookies, or else the browser's preferences. */
export const readPreferences = async (): Promise<{ lang: Lang; theme: 'light' | 'dark' | 'auto' }> => {
  const sent = await headers();
  // Not `cookies()`, which prefers another application's cookie for `/` to ours for a sub-path.
  const cookies = sent.get('cookie');
  const lang =
    server().langIn(`${server().cookieIn(cookies, 'lang') ?? ''},${sent.get('accept-language') ?? ''}`) ??
    'en';
  const theme = server().cookieIn(cookies, 'theme');
  return { lang, theme: theme === 'dark' || theme === 'light' ? theme : 'auto' };
};

/** The time zone of sentences until the browser has taken over the page. */
export const SERVER_ZONE =
  [new Intl.DateTimeFormat().resolvedOptions().timeZone].find((zone) => zone && isTimeZone(zone)) ?? 'UTC';

/** Who opens a page. */
export const readReader = async (): Promise<SessionDto> => {
  const request = { headers: await headers() };
  return server().sessionOf(server().authenticate(request));
};

/** Whether people log in only if they come through a proxy, which the operator may not expect. */
export const readIsLoginForProxies = async (): Promise<boolean> => {
  await connection();
  return engineOrNull()?.accounts.settings().isRequiredIfForwarded === true;
};

/** The name of the OpenID provider; null: there is none. */
export const readProvider = async (): Promise<string | null> => {
  await connection();
  return engineOrNull()?.oidc.name() ?? null;
};

/** The browser's language, for pages that don't read cookies. */
export const readAcceptedLang = async (): Promise<Lang> => {
  const sent = await headers();
  return server().langIn(sent.get('accept-language') ?? '') ?? 'en';
};

/**
 * Whether the user who opens a page may read its data. `proxy.ts` also asks this, but Next renders the 404 page for unknown
 * paths below `/_next` without it, and the engine may have started since.
 */
const mayRead = async (): Promise<boolean> => {
  const request = { headers: await headers() };
  return engineOrNull() !== null && server().mayReadPages(request);
};

/** @throws Problem if `?at=` is no time */
const timeOf = (at: string | null): Ms | null =>
  server().parseQuery(server().AT, new URLSearchParams(at === null ? {} : { at })).at;

/** The titles and checks; none for a reader who must log in. */
export const readNaming = async (): Promise<Naming> =>
  ((await mayRead()) ? engineOrNull()?.naming() : null) ?? NO_NAMING;

/** What the browser's tab calls the page of a cluster, check, node or host. */
export const readPageTitle = async (kind: keyof Titles, id: string): Promise<string> =>
  isolated(namesBy((await readNaming()).titles)(kind, id));

/** More would add megabytes to every page, and the live stream's first frame has them anyway. */
const MAX_FIRST_CLUSTERS = 100;

/** Data to show before the live stream's first frame; null while the engine starts, or if the reader must log in. */
export const readFirst = cache(
  async (lang: Lang): Promise<{ status: StatusDto; naming: Naming; clusters: ClustersDto | null } | null> => {
    if (!(await mayRead())) return null;
    try {
      const [status, clusters] = await Promise.all([
        server().readStatus({ lang }),
        server()
          .readBriefClusters(lang, MAX_FIRST_CLUSTERS)
          .catch(() => null),
      ]);
      return { status, naming: clusters === null ? NO_NAMING : await readNaming(), clusters };
    } catch {
      return null;
    }
  },
);

/**
 * The worst services and the busiest hosts, so that the first headline already includes their problems.
 * @returns null if they can't be read in time
 */
export const readFirstServices = async (at: string | null): Promise<InfrastructureDto | null> => {
  if (!(await mayRead())) return null;
  try {
    const query = new URLSearchParams({ limit: '5', ...(at === null ? {} : { at }) });
    return await promptOr(
      server().readInfrastructure(server().parseQuery(server().INFRASTRUCTURE_QUERY, query)),
      null,
    );
  } catch {
    return null; // an invalid time, which the page reports
  }
};

/** The open incidents for a page's `?at=`; none if they can't be read in time. */
export const readFirstIncidents = async (
  given: string | readonly string[] | undefined,
): Promise<{ at: string | null; read: readonly IncidentDto[] }> => {
  const at = typeof given === 'string' ? given : null;
  const read = async (): Promise<readonly IncidentDto[]> =>
    server().readOpenIncidents({ lang: (await readPreferences()).lang, at: timeOf(at) });
  return { at, read: (await mayRead()) ? await promptOr(read(), []) : [] };
};

/** What is critical at a page's time; null: it can't be read in time. */
export const readFirstCritical = async (
  at: string | null,
): Promise<{ at: string | null; read: CriticalDto } | null> => {
  const read = async () => ({ at, read: await server().readCritical({ at: timeOf(at) }) });
  return (await mayRead()) ? promptOr(read(), null) : null;
};

/** What an incident's page says first; null: unknown, or not in time. */
export const readFirstIncident = async (id: string, at: string | null): Promise<IncidentDto | null> => {
  const read = async (): Promise<IncidentDto> =>
    server().readIncidentHead(id, { lang: (await readPreferences()).lang, at: timeOf(at) });
  return (await mayRead()) ? promptOr(read(), null) : null;
};

/** How long a page waits for a trace. Large ones take longer, and are loaded by the browser. */
const TRACE_MS = 300;

/** A trace, so that the first HTML already says which hop failed. Null: unknown, or not in time. */
export const readFirstTrace = async (id: string): Promise<TraceDto | null> => {
  if (!(await mayRead())) return null;
  const read = server()
    .readTrace(id, new AbortController().signal)
    .catch(() => null);
  return within(TRACE_MS, read, () => null);
};

/** How long a page waits to learn whether to respond with 404. */
const FOUND_MS = 5000;

/**
 * Whether a read finds its resource. False only if it says so, or for `not-found`: other errors, such as an engine that is still
 * starting or busy, don't prove that it is missing.
 */
const isFound = async (at: string | null, read: (at: Ms | null) => Promise<unknown>): Promise<boolean> => {
  if (!(await mayRead())) return true;
  const look = async (): Promise<boolean> => {
    try {
      return (await read(timeOf(at))) !== false;
    } catch (cause) {
      return server().problemOf(cause).body.code !== 'not-found';
    }
  };
  return within(FOUND_MS, look(), () => true);
};

/** Whether a cluster exists, now or at a past time. The functions below do the same for other resources. */
export const isKnownCluster = (id: string, at: string | null): Promise<boolean> =>
  isFound(at, async (past) => (await server().readState(past)).clusters.has(id));
export const isKnownNode = (id: string, at: string | null): Promise<boolean> =>
  isFound(at, async (past) => (await server().readState(past)).nodes.has(id));
export const isKnownRule = (id: string, at: string | null): Promise<boolean> =>
  isFound(at, (past) => server().readRule(id, past));
export const isKnownIncident = (id: string, at: string | null): Promise<boolean> =>
  isFound(at, (past) => server().readIncidentHead(id, { lang: 'en', at: past }));
