import 'server-only';

import { LRUCache } from 'lru-cache';

import { within } from '#lib/http/prompt.ts';
import { withPublicNames } from '#lib/model/clusters/public-name.ts';
import type { Ms } from '#lib/model/time.ts';
import { componentState } from '#lib/status-pages/component-state.ts';
import { readClusters, readStatus } from '#lib/status/read.ts';

import { firstDay, publicStatus } from '../public-status.ts';
import type { Observed } from '../public-status.ts';
import type { PublicStatus, StatusPage } from './schema.ts';
import { live } from './services.ts';

const PATIENCE_MS: Ms = 3000;

const readStates = async ({ showsLostRedundancy, components }: StatusPage): Promise<Observed['states']> => {
  const [{ clusters }, { monitor }] = await Promise.all([
    readClusters({ lang: 'en' }, (id) => components.some(({ cluster }) => cluster === id)),
    readStatus({ lang: 'en' }),
  ]);
  return new Map(
    monitor.isolated === null
      ? clusters.map((cluster) => [cluster.id, componentState(cluster, showsLostRedundancy)])
      : [],
  );
};

/** Weeks of events take long to read, so they are kept for a while, unless a state changes. */
const histories = new LRUCache<string, Promise<Observed['history']>>({
  max: 40,
  ttl: 15_000,
  ttlAutopurge: true,
});

const readHistory = (
  { id, version, days, components }: StatusPage,
  states: Observed['states'],
): Promise<Observed['history']> => {
  const key = JSON.stringify([id, version, components.map(({ cluster }) => states.get(cluster))]);
  const known = histories.get(key);
  if (known !== undefined) return known;
  const [to, clusters] = [Date.now(), components.map(({ cluster }) => cluster)];
  const history = live()
    .history.timeline({ from: firstDay(to, days), to, clusters, cluster: null, node: null, kinds: ['level'] })
    .then(({ lanes }) => ({ to, lanes }));
  histories.set(key, history);
  return history;
};

const orElse = <T>(read: Promise<T>, fallback: T): Promise<T> =>
  within(
    PATIENCE_MS,
    read.catch(() => fallback),
    () => fallback,
  );

/** What a page shows now. What can't be read is unknown: the notices must still appear, and errors may name addresses. */
export const readPublicStatus = async (page: StatusPage): Promise<PublicStatus> => {
  const states = await orElse(readStates(page), new Map());
  const history = await orElse(readHistory(page, states), { to: 0, lanes: [] });
  const components = withPublicNames(page.components, live().naming().titles);
  return publicStatus({ ...page, components }, live().statusPages.notices(), {
    at: Date.now(),
    states,
    history,
  });
};
