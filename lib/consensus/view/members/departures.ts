import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

/** Members that left their group, as it reports itself. They stop on purpose, so they aren't missing. */
export interface Departures {
  take(reading: Reading): void;
  /** Another set if anything has changed. */
  departed(): ReadonlySet<NodeId>;
  /** Forgets the names of all other members, unless they have left. */
  keep(members: readonly NodeId[]): void;
}

/** Some members hear of a departure later, and still list the one that left. */
const HEARD_MS: Ms = 10_000;

export const createDepartures = (): Departures => {
  /** By the name that the group has for them. */
  const nodes = new Map<string, NodeId>();
  const leftAt = new Map<string, Ms>();
  let departed: ReadonlySet<NodeId> = new Set();
  return {
    take: ({ node, fields: { memberId, left, members }, observedAt: at }) => {
      if (typeof memberId === 'string') nodes.set(memberId, node);
      const leaving = isStrings(left) ? left : [];
      const news = leaving.filter((name) => !leftAt.has(name));
      const back = (isMembers(members) ? members : []).flatMap(({ id }) =>
        !leaving.includes(id) && at - (leftAt.get(id) ?? at) >= HEARD_MS ? id : [],
      );
      if (news.length === 0 && back.length === 0) return;
      for (const name of news) leftAt.set(name, at);
      for (const name of back) leftAt.delete(name);
      departed = new Set([...leftAt.keys()].map((name) => nodes.get(name) ?? toNodeId(name)));
    },
    departed: () => departed,
    keep: (members) => {
      for (const [name, node] of nodes) if (!members.includes(node) && !leftAt.has(name)) nodes.delete(name);
    },
  };
};
