import { consequenceOf } from '#lib/consensus/verdict/consequence.ts';
import type { State } from '#lib/detection/api/state.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { findingIn } from '#lib/model/clusters/finding.ts';
import type { Text } from '#lib/model/text.ts';

const WORST_FIRST = ['lost', 'at-risk', 'degraded', 'unknown'] as const;

/** Null if its clusters are healthy again. */
const presentTitle = (incident: IncidentStatus, { clusters, nodes }: State): Text | null => {
  const concerned = incident.clusters.flatMap((id) => clusters.get(id)?.status ?? []);
  const [worst] = WORST_FIRST.flatMap((level) => concerned.filter((cluster) => cluster.level === level));
  if (worst === undefined) return null;
  const { name, level, quorum, sentence, members } = worst;
  const place = findingIn(worst, 'place-silent')?.place;
  const isOfPlace = place !== undefined && incident.news.some(({ params }) => params.place === place);
  if (quorum !== null || level === 'lost' || level === 'unknown' || isOfPlace) return consequenceOf(sentence);
  // A group without a quorum can have several incidents at once, so only this one's nodes count.
  const own = new Set(incident.nodes);
  for (const state of ['down', 'suspect'] as const) {
    const count = members.filter(
      ({ node }) => own.has(node) && nodes.get(node)?.status.state === state,
    ).length;
    if (count > 0) return message(`headline.nodes-${state}`, { name, count });
  }
  return findingIn(worst, 'nodes-degraded') === undefined ? null : sentence;
};

/** The consequence of an incident in one short sentence: the present one while it is open, afterwards the worst. */
export const titleOf = (incident: IncidentStatus, isOpen: boolean, state: State): Text => {
  const [first, ...others] = incident.clusters;
  if (first === undefined) return message('headline.isolated');
  const present = isOpen ? presentTitle(incident, state) : null;
  if (present !== null) return present;
  if (others.length > 0) return message('headline.were-affected', { count: incident.clusters.length });
  const name = state.clusters.get(first)?.status.name ?? first;
  return message(incident.severity === 'critical' ? 'headline.had-outage' : 'headline.was-degraded', {
    name,
  });
};
