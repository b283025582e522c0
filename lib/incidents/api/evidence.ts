import 'server-only';

import type { State } from '#lib/detection/api/state.ts';
import { AROUND_MS } from '#lib/diagnosis/incident-events.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import { iso } from '#lib/http/dto.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';
import type { Event, EventKind } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { evidenceIn } from '../evidence.ts';
import type { EvidenceDto } from './evidence-schema.ts';
import type { IncidentServices } from './services.ts';

/** An outage of a zone may have hundreds. */
const MAX_CLUSTERS = 5;
/** So many of the first events are read, and as many of the last. */
const MAX_EVENTS = 20;
const MAX_CHANGES = 200;
/** A change this long before an incident is shown with it. */
const BEFORE_MS: Ms = 3_600_000;

/** What was found about the clusters of an incident, up to the time of a state. */
export const readEvidence = (
  { history }: IncidentServices,
  { since, endedAt, clusters, nodes }: IncidentStatus,
  state: State,
): Promise<EvidenceDto[]> => {
  const to = Math.min(state.at, (endedAt ?? state.at) + AROUND_MS);
  const ofCluster = async (cluster: ClusterId): Promise<EvidenceDto> => {
    const read = async (
      kind: EventKind,
      from: Ms,
      limit: number,
      order: 'oldest' | 'newest',
    ): Promise<readonly Event[]> =>
      (await history.readEvents({ from, to, kinds: [kind], cluster, node: null }, limit, null, order)).events;
    const parts = await Promise.all([
      read('evidence.found', since, MAX_EVENTS, 'oldest'),
      read('evidence.found', since, MAX_EVENTS, 'newest'),
      read('member.changed', since - BEFORE_MS, MAX_CHANGES, 'newest'),
    ]);
    const events = [...new Map(parts.flat().map((event) => [event.key, event])).values()].sort(
      (a, b) => a.at - b.at,
    );
    // The other nodes of a job have incidents of their own.
    const isWhole = state.clusters.get(cluster)?.status.system !== 'heartbeats';
    const { looks, quotes, changes, succession, ...rest } = evidenceIn(
      events,
      (node) => isWhole || nodes.includes(node),
    );
    const dto = {
      cluster,
      ...rest,
      looks: looks.map((look) => ({ ...look, at: iso(look.at) })),
      quotes: quotes.map((quote) => ({ ...quote, firstAt: iso(quote.firstAt), lastAt: iso(quote.lastAt) })),
      changes: changes.map((change) => ({ ...change, at: iso(change.at), after: iso(change.after) })),
      succession: succession && { ...succession, at: iso(succession.at) },
    };
    return dto as EvidenceDto; // readonly JSON to plain JSON
  };
  return Promise.all(clusters.slice(0, MAX_CLUSTERS).map(ofCluster));
};
