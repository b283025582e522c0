import { createEventLog } from '#lib/events/service/event-log.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft, EventKind, JsonObject } from '#lib/model/event.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

export interface Fleet {
  readonly name: string;
  readonly nodes: readonly string[];
}

const OUTAGES_PER_INCIDENT = 100;
const EVENTS_AT_ONCE = 500;

const draft = (kind: EventKind, title: Text, detail: JsonObject, node: string | null = null): EventDraft => ({
  kind,
  severity: 'info',
  cluster: null,
  node,
  title,
  detail: { ...title.params, ...detail },
});

const levelOf = (cluster: string, level: string, since: Ms, more: JsonObject = {}): EventDraft => {
  const title = message('cluster.level', { cluster, level });
  const fleet = { id: cluster, name: cluster, system: 'heartbeats', protocol: 'none', brokenLinks: [] };
  const verdict = { level, since, sentence: { ...title }, why: null, leader: null, quorum: null };
  return { ...draft('cluster.level', title, { status: { ...fleet, ...verdict, ...more } }), cluster };
};

const MEMBER = { membership: 'voter', role: 'unknown', nativeRole: null, term: null, leader: null };
const firstEvents = (fleets: readonly Fleet[], at: Ms): EventDraft[] =>
  fleets.flatMap(({ name, nodes }) => [
    ...nodes.map((node) => draft('node.added', message('node.added', { node }), { job: name }, node)),
    levelOf(name, 'healthy', at, {
      members: nodes.map((node) => ({ ...MEMBER, node, agrees: null, readError: null })),
    }),
  ]);

const incidentOf = (id: string, cluster: string, node: string, since: Ms): EventDraft[] => {
  const about = { clusters: [cluster], nodes: [node], news: [], next: null };
  const incident = { id, severity: 'warning', since, endedAt: since, ...about };
  return (['incident.opened', 'incident.closed'] as const).map((kind) =>
    draft(kind, message(kind, { id }), { incident }),
  );
};

/** A node fails and comes back. */
const outage = (fleets: readonly Fleet[], number: number, since: Ms): EventDraft[] => {
  const { name: cluster = '', nodes = [] } = fleets[number % fleets.length] ?? {};
  const node = nodes[Math.floor(number / fleets.length) % nodes.length] ?? '';
  const [rule, id] = ['NodeDown', `NodeDown/${node}`];
  const ofRule = { ruleId: rule, rule, severity: 'warning', annotations: {}, limit: null, forMs: 0 };
  const alert = { ...ofRule, id, state: 'firing', labels: { node }, since, firedAt: since, value: 1 };
  const incident = number / OUTAGES_PER_INCIDENT;
  return [
    draft('node.suspect', message('node.suspect', { node, silentMs: 2000 }), { state: 'suspect' }, node),
    draft('node.down', message('node.down.certain', { node }), { state: 'down' }, node),
    levelOf(cluster, 'degraded', since),
    draft('scrape.failed', message('scrape.failed', { target: node, error: 'refused' }), {}),
    draft('alert.firing', message('alert.firing', { rule }), { alert }, node),
    draft('notification.sent', message('notification.sent', { receiver: 'ops', alerts: 1 }), {
      alerts: [id],
    }),
    draft('node.up', message('node.up', { node }), { state: 'up' }, node),
    levelOf(cluster, 'healthy', since),
    draft('scrape.recovered', message('scrape.recovered', { target: node }), {}),
    draft('alert.resolved', message('alert.resolved', { rule, lastedMs: 5000 }), { alert }, node),
    ...(Number.isInteger(incident) ? incidentOf(String(incident), cluster, node, since) : []),
  ];
};

/** Stores about `count` events at even intervals, with their checkpoints. */
export const writeEvents = async (
  folder: string,
  fleets: readonly Fleet[],
  count: number,
  from: Ms,
  to: Ms,
): Promise<void> => {
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  const log = createEventLog(() => writer);
  await log.recover(reader);
  const timeOf = (index: number): Ms => Math.min(to, Math.round(from + ((to - from) * index) / count));
  for (let written = 0, outages = 0; written < count;) {
    const drafts = written === 0 ? firstEvents(fleets, from) : [];
    while (drafts.length < Math.min(EVENTS_AT_ONCE, count - written))
      drafts.push(...outage(fleets, (outages += 1), timeOf(written + drafts.length)));
    const events = drafts.map((each, i) => ({
      ...each,
      key: `past-${written + i}`,
      at: timeOf(written + i),
      monitor: 'past',
      actor: null,
    }));
    await log.commit(() => writer.appendEvents(events));
    written += events.length;
  }
  await reader.close();
  await writer.close();
};
