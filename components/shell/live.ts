import { createContext, use, useSyncExternalStore } from 'react';
import useSWRImmutable from 'swr/immutable';

import { useLang } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { ClustersDto, StatusDto } from '#lib/status/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Naming } from '#lib/model/titles.ts';
import { sizeOf } from '#lib/status/summaries/clusters.ts';
import { getJson } from '#lib/view/client/http.ts';
import { emptySnapshot, latest, subscriptions } from '#lib/view/client/live-store.ts';
import type { Snapshot } from '#lib/view/client/live-store.ts';

import { useInstant } from './instant.tsx';

const noSubscription = (): (() => void) => () => undefined;

/** The live snapshot in a language; null: no stream is opened or kept open. */
const useLive = (lang: Lang | null): Snapshot =>
  useSyncExternalStore(
    lang === null ? noSubscription : subscriptions[lang],
    lang === null ? () => emptySnapshot : latest,
    () => emptySnapshot,
  );

const NODES = 20_000;
const EVENTS = 200;

const readPast = async ([, at, lang]: readonly [string, string, Lang]): Promise<Snapshot> => {
  const [status, naming, clusters, nodes, events] = await Promise.all([
    getJson(address('/api/status', { at, lang })),
    getJson(address('/api/titles')),
    getJson(address('/api/clusters', { at, lang })),
    getJson(address('/api/nodes', { at, lang, limit: NODES })),
    getJson(address('/api/events', { to: at, lang, limit: EVENTS })),
  ]);
  return {
    ...emptySnapshot,
    at: clusters.at,
    status,
    naming,
    clusters: clusters.clusters,
    nodes: new Map(nodes.nodes.map((node) => [node.id, node])),
    events: events.events,
  };
};

/** The snapshot at a past time, loaded once; null loads nothing. Shows the previous snapshot while loading. */
const usePast = (at: string | null, lang: Lang): Snapshot => {
  const { data = emptySnapshot, error } = useSWRImmutable<Snapshot, Error>(
    at === null ? null : ['past', at, lang],
    readPast,
    { keepPreviousData: true },
  );
  return error === undefined ? data : { ...data, failure: error.message };
};

/** The server's data when it rendered the page, shown until the first frame of the stream. */
export interface FirstSnapshot {
  readonly status: StatusDto;
  /** Empty if `clusters` is null. */
  readonly naming: Naming;
  /** Null: there are too many, or they could not be read. */
  readonly clusters: ClustersDto | null;
}
const FirstContext = createContext<FirstSnapshot | null>(null);
export const FirstProvider = FirstContext.Provider;

/** When the history begins, which is long ago if that isn't known, and when the page was opened. */
export const useRecorded = (): { readonly since: Ms; readonly openedAt: Ms } => {
  const { at, recordedSince = null } = use(FirstContext)?.status ?? {};
  return {
    since: recordedSince === null ? -Infinity : Date.parse(recordedSince),
    openedAt: at === undefined ? 0 : Date.parse(at),
  };
};

const STREAM_WAIT_MS = 5000;

/** For a page that came without clusters, in case its stream is refused or a proxy holds it back. */
const readWithoutStream = async ([, lang]: readonly [string, Lang]): Promise<
  (ClustersDto & { naming: Naming }) | null
> => {
  await new Promise((resolve) => setTimeout(resolve, STREAM_WAIT_MS));
  if (latest().at !== null) return null;
  const [clusters, naming] = await Promise.all([
    getJson(address('/api/clusters', { lang })),
    getJson(address('/api/titles')),
  ]);
  return { ...clusters, naming };
};

/**
 * The snapshot at the page's time: live, or loaded once for a past time. Live frames never replace a past snapshot.
 */
export const useSnapshot = (): Snapshot => {
  const lang = useLang();
  const { text, isPast } = useInstant();
  const live = useLive(isPast ? null : lang);
  const past = usePast(text, lang);
  const first = use(FirstContext);
  const lacksClusters = !isPast && live.at === null && first?.clusters === null;
  const { data: read } = useSWRImmutable(lacksClusters ? ['first clusters', lang] : null, readWithoutStream);
  if (isPast) return past;
  if (live.at !== null || first === null) return live;
  const { at = null, clusters = emptySnapshot.clusters } = first.clusters ?? read ?? {};
  return {
    ...emptySnapshot,
    rejected: live.rejected,
    at,
    status: first.status,
    naming: read?.naming ?? first.naming,
    clusters,
  };
};

/** Whether the snapshot has its nodes. The clusters arrive with the page, the nodes only with the first update. */
export const hasNodes = ({ at, nodes, clusters }: Snapshot): boolean =>
  at !== null && (nodes.size > 0 || clusters.every((cluster) => sizeOf(cluster) === 0));
