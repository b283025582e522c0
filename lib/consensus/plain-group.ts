import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { CONDITION_FLAGS, conditionText } from '#lib/model/clusters/node-condition.ts';
import type { NodeCondition } from '#lib/model/clusters/node-condition.ts';
import type { Level, NodeId, NodeState } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { silentDomain } from '#lib/model/clusters/failure-domain.ts';
import type { SilentDomain } from '#lib/model/clusters/failure-domain.ts';

interface Judgement {
  readonly level: Level;
  readonly sentence: Text;
  /** Absent: the reason lists nodes by their state. */
  readonly why?: Text;
}

/** The failure domain in the previous status, by kind and name. */
const namedBefore = (before: ClusterStatus | null): string | null => {
  const { place } = before?.sentence.params ?? {};
  return typeof place === 'string' ? place : null;
};

/** When the failure domain fell silent. Doesn't change while the same domain is named. */
const namedSince = (before: ClusterStatus | null, place: string, silentSince: Ms): string => {
  const { sinceAt } = before?.sentence.params ?? {};
  return namedBefore(before) === place && typeof sinceAt === 'string'
    ? sinceAt
    : new Date(silentSince).toISOString();
};

const elsewhere = (name: string, found: SilentDomain): Text => {
  const { kind, others, downElsewhere: down, suspectElsewhere: suspect, unheardElsewhere: unheard } = found;
  if (down > 0 && suspect > 0) return message('why.elsewhere-both', { name, down, suspect });
  if (down > 0) return message('why.elsewhere-down', { name, down });
  if (suspect > 0) return message('why.elsewhere-suspect', { name, suspect });
  if (unheard > 0) return message('why.elsewhere-unheard', { name, unheard });
  return others === 0
    ? message('why.elsewhere-none', { name })
    : message('why.elsewhere-quiet', { name, places: `${kind} ${others}`, others });
};

const judgePlace = (name: string, found: SilentDomain, before: ClusterStatus | null, now: Ms): Judgement => {
  const { down, suspect, members } = found;
  const place = `${found.kind} ${found.name}`;
  const sinceAt = namedSince(before, place, found.silentSince ?? now);
  return {
    level: 'degraded',
    sentence:
      down === members
        ? message('verdict.place-gone', { place, down, sinceAt })
        : down === 0
          ? message('verdict.place-suspect', { place, suspect, members, sinceAt })
          : suspect === 0
            ? message('verdict.place-down', { place, down, members, sinceAt })
            : message('verdict.place-both', { place, down, suspect, sinceAt }),
    why: elsewhere(name, found),
  };
};

const countsOf = (name: string, up: number, down: number, suspect: number, nodes: number): Text => {
  if (down > 0 && suspect > 0) return message('verdict.nodes-both', { name, down, suspect, nodes });
  if (down > 0) return message('verdict.nodes-down', { name, down, nodes });
  if (suspect > 0) return message('verdict.nodes-suspect', { name, suspect, nodes });
  return message('verdict.nodes-some', { name, up, nodes });
};

/** Null: no node is degraded or unstable. */
const judgeConditions = (name: string, members: readonly PlainMember[]): Judgement | null => {
  const affected = members.flatMap(({ node, condition }) =>
    condition === undefined ? [] : { node, condition },
  );
  const [first] = affected;
  if (first === undefined) return null;
  const isUnstable = affected.every(({ condition }) => CONDITION_FLAGS[condition.kind].includes('unstable'));
  const counts = { name, count: affected.length, nodes: members.length };
  return {
    level: 'degraded',
    sentence: message(isUnstable ? 'verdict.nodes-unstable' : 'verdict.nodes-degraded', counts),
    why: conditionText(first.node, first.condition),
  };
};

const judgeGroup = (
  name: string,
  members: readonly PlainMember[],
  before: ClusterStatus | null,
  now: Ms,
): Judgement => {
  const count = (state: NodeState): number => members.filter((member) => member.state === state).length;
  const up = count('up') + count('recovering');
  const down = count('down');
  const nodes = members.length;
  if (nodes > 0 && down === nodes)
    return { level: 'lost', sentence: message('verdict.nodes-none', { name }) };
  if (count('unknown') === nodes)
    return { level: 'unknown', sentence: message('verdict.nodes-unknown', { name }) };
  if (up === nodes)
    return (
      judgeConditions(name, members) ?? {
        level: 'healthy',
        sentence: message('verdict.nodes-up', { name, nodes }),
      }
    );
  const place = silentDomain(members, namedBefore(before));
  return place === null
    ? { level: 'degraded', sentence: countsOf(name, up, down, count('suspect'), nodes) }
    : judgePlace(name, place, before, now);
};

const WHY_LISTED = 5;

export interface PlainMember {
  readonly node: NodeId;
  /** Labels such as zone, rack and host. */
  readonly labels: Labels;
  readonly state: NodeState;
  /** When it was last heard from, if it is silent. */
  readonly silentSince?: Ms | null;
  readonly readError: string | null;
  readonly condition?: NodeCondition | undefined;
  /** Whether it is away for maintenance. */
  readonly isMaintained?: boolean | undefined;
}

const listed = (nodes: readonly NodeId[]): string =>
  nodes.length > WHY_LISTED
    ? `${nodes.slice(0, WHY_LISTED).join(', ')}, +${nodes.length - WHY_LISTED}`
    : nodes.join(', ');

const reasonOf = (members: readonly PlainMember[]): Text | null => {
  for (const [state, code] of [
    ['down', 'why.down'],
    ['suspect', 'why.suspect'],
    ['recovering', 'why.recovering'],
    ['unknown', 'why.unheard'],
  ] as const) {
    const found = members.filter((member) => member.state === state).map((member) => member.node);
    if (found.length === 0) continue;
    return message(code, { nodes: listed(found) });
  }
  const unread = members.filter((member) => member.readError !== null).map((member) => member.node);
  return unread.length === 0 ? null : message('why.unreadable', { nodes: listed(unread) });
};

/** Null unless maintenance explains all absences. */
const judgeMaintenance = (name: string, members: readonly PlainMember[]): Judgement | null => {
  const away = members.filter(({ state, condition }) => state !== 'up' || condition !== undefined);
  if (away.length === 0 || !away.every(({ isMaintained }) => isMaintained)) return null;
  const up = members.length - away.length;
  return {
    level: up === 0 ? 'degraded' : 'healthy',
    sentence: message('verdict.nodes-maintained', { name, up, away: away.length }),
    why: message('why.maintenance', { nodes: listed(away.map(({ node }) => node)) }),
  };
};

const failedShareOf = ({ state, condition }: PlainMember): number =>
  state === 'down' ? 1 : condition?.kind === 'errors' ? condition.share : 0;

/** The status of a group without consensus: node counts, or the failure domain that fell silent. */
export const plainGroup = (
  name: string,
  system: string,
  members: readonly PlainMember[],
  before: ClusterStatus | null,
  now: Ms,
): ClusterStatus => {
  const judged = judgeMaintenance(name, members) ?? judgeGroup(name, members, before, now);
  // Open ports don't show that a cluster has a leader.
  const shown: Judgement =
    system === 'auto' && judged.level === 'healthy'
      ? { level: 'unknown', sentence: message('verdict.undetected', { name }) }
      : judged;
  const { level, sentence, why = reasonOf(members) } = shown;
  const failedShare = members.reduce((least, member) => Math.min(least, failedShareOf(member)), 1);
  return {
    id: name,
    name,
    system,
    protocol: 'none',
    level,
    sentence,
    why,
    since: before !== null && before.level === level ? before.since : now,
    ...(level === 'degraded' && failedShare > 0 && failedShare < 1 ? { failedShare } : {}),
    leader: null,
    quorum: null,
    members: members.map(({ node, readError }) => ({
      node,
      membership: 'observer',
      role: 'peer',
      nativeRole: null,
      term: null,
      leader: null,
      agrees: null,
      readError,
    })),
    brokenLinks: [],
  };
};
