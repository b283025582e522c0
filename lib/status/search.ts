import 'server-only';

import { readAlerts } from '#lib/alerting/api/alerts.ts';
import { readRules } from '#lib/alerting/rules/api/rules.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { AT, count, LANG, text } from '#lib/http/query.ts';
import type { QueryOf } from '#lib/http/query.ts';
import { readIncidents } from '#lib/incidents/api/incidents.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { matchesAll } from '#lib/model/strings/word-filter.ts';
import { namesBy } from '#lib/model/titles.ts';

import { readClusters, readNodes, readState } from './read.ts';
import { searchHelp } from './search-help.ts';
import { SearchSchema } from './search-schema.ts';
import type { SearchDto } from './search-schema.ts';
import { live } from './services.ts';

export const SEARCH_QUERY = {
  ...LANG,
  ...AT,
  q: text('words; a hit contains all of them'),
  limit: count(6, 100, 'how many hits of each kind at most'),
};

type Texts = readonly (string | null | undefined)[];

/**
 * Finds what contains all words of a search. What another thread can’t answer in time is left out, so that nodes and
 * clusters are always found.
 */
export const search = async ({ q, at, lang, limit }: QueryOf<typeof SEARCH_QUERY>): Promise<SearchDto> => {
  const words = q ?? '';
  const all = { lang, at, limit: 1000, cursor: null, cluster: null };
  const matches = (texts: Texts): boolean =>
    matchesAll(
      words,
      texts.filter((text) => text != null),
    );
  const found = <T>(all: readonly T[], textsOf: (each: T) => Texts): T[] =>
    all.filter((each) => matches(textsOf(each))).slice(0, limit);
  const state = await readState(at);
  const naming = live().naming();
  const nameOf = namesBy(naming.titles);
  const [{ clusters }, { nodes }, alerts, incidents, rules, services] = await Promise.all([
    readClusters({ lang, at }, (id) =>
      matches([id, nameOf('cluster', id), state.clusters.get(id)?.status.system]),
    ),
    readNodes({
      at,
      lang,
      limit,
      isWanted: ({ id, name, labels }) => matches([id, name, nameOf('node', id), ...Object.values(labels)]),
    }),
    promptOr(
      readAlerts({ ...all, state: null, incident: null, q, limit }).then((read) => read.alerts),
      [],
    ),
    promptOr(
      readIncidents({ ...all, state: null, q: null }).then((read) => read.incidents),
      [],
    ),
    promptOr(
      readRules(at).then(({ groups }) =>
        groups.flatMap((group) => group.rules.map(({ id, name }) => ({ id, name, group: group.name }))),
      ),
      [],
    ),
    promptOr(live().infrastructure.find(at, words, limit), []),
  ]);
  const hosts = new Set([...state.nodes.values()].flatMap(({ status }) => placeOf(status).host ?? []));
  return SearchSchema.parse({
    checks: found(
      Object.entries(naming.checks).flatMap(([id, { url }]) => (url === null ? [] : { id, url })),
      ({ id, url }) => [id, nameOf('cluster', id), url],
    ),
    hosts: found(
      Array.from(hosts, (id) => ({ id })),
      ({ id }) => [id, nameOf('host', id)],
    ),
    clusters: clusters.slice(0, limit),
    nodes,
    incidents: found(incidents, ({ id, owner, acknowledgedBy, news }) => [
      `#${id}`,
      owner,
      acknowledgedBy,
      ...news.map((each) => each.text),
    ]),
    alerts,
    services,
    rules: found(rules, ({ name, group }) => [name, group]),
    dashboards: found(
      live()
        .dashboards.list()
        .map(({ id, draft: { name } }) => ({ id, name })),
      ({ name }) => [name],
    ),
    help: await searchHelp(words, limit),
  });
};
