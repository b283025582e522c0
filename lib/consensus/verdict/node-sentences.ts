import { message } from '#lib/messages/message.ts';
import { placeName } from '#lib/model/clusters/failure-domain.ts';
import type { SilentDomain } from '#lib/model/clusters/failure-domain.ts';
import { CONDITION_FLAGS } from '#lib/model/clusters/node-condition.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import type { Facts, Finding } from '../findings/facts.ts';

/** How many nodes are down, suspect or up. */
export const countsSentence = ({ cluster: { name }, nodes: all }: Facts): Text => {
  const count = (state: NodeState): number => all.filter((each) => each.state === state).length;
  const down = count('down');
  const suspect = count('suspect');
  const up = count('up') + count('recovering');
  const nodes = all.length;
  if (down > 0 && suspect > 0) return message('verdict.nodes-both', { name, down, suspect, nodes });
  if (down > 0) return message('verdict.nodes-down', { name, down, nodes });
  if (suspect > 0) return message('verdict.nodes-suspect', { name, suspect, nodes });
  return up < nodes
    ? message('verdict.nodes-some', { name, up, nodes })
    : message('verdict.nodes-up', { name, nodes });
};

export const conditionsSentence = ({ cluster: { name }, nodes }: Facts): Text => {
  const conditions = nodes.flatMap(({ condition }) => condition ?? []);
  const isUnstable = conditions.every(({ kind }) => CONDITION_FLAGS[kind].includes('unstable'));
  return message(isUnstable ? 'verdict.nodes-unstable' : 'verdict.nodes-degraded', {
    name,
    count: conditions.length,
    nodes: nodes.length,
  });
};

export const maintenanceSentence = ({ cluster: { name }, nodes }: Facts): Text => {
  const up = nodes.filter(({ state }) => state === 'up').length;
  return message('verdict.nodes-maintained', { name, up, away: nodes.length - up });
};

/** A job behind a silent observer isn't waiting for its first heartbeat. */
export const unheardSentence = ({ cluster: { name, system }, nodes: [first], liveness }: Facts): Text => {
  const { isRelayed = false, failure } = first === undefined ? {} : liveness(first.node);
  return system === 'heartbeats' && isRelayed && failure !== undefined
    ? message('verdict.unreadable', { name, error: failure.error })
    : message('verdict.nodes-unknown', { name });
};

export const placeSentence = (facts: Facts, { domain, since = facts.now }: Finding): Text => {
  if (domain === undefined) return countsSentence(facts);
  const { down, suspect, members } = domain;
  const place = placeName(domain);
  const sinceAt = new Date(Math.round(since)).toISOString();
  if (down === members) return message('verdict.place-gone', { place, down, sinceAt });
  if (down === 0) return message('verdict.place-suspect', { place, suspect, members, sinceAt });
  return suspect === 0
    ? message('verdict.place-down', { place, down, members, sinceAt })
    : message('verdict.place-both', { place, down, suspect, sinceAt });
};

/** How the nodes outside of a silent place are. */
export const elsewhere = (name: string, found: SilentDomain): Text => {
  const { kind, others, downElsewhere: down, suspectElsewhere: suspect, unheardElsewhere: unheard } = found;
  if (down > 0 && suspect > 0) return message('why.elsewhere-both', { name, down, suspect });
  if (down > 0) return message('why.elsewhere-down', { name, down });
  if (suspect > 0) return message('why.elsewhere-suspect', { name, suspect });
  if (unheard > 0) return message('why.elsewhere-unheard', { name, unheard });
  return others === 0
    ? message('why.elsewhere-none', { name })
    : message('why.elsewhere-quiet', { name, places: `${kind} ${others}`, others });
};
