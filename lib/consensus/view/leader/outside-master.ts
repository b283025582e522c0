import { text } from '#lib/consensus/readings/statement.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';

/**
 * Every replica reports its master as a source, since it doesn't know the members. That only holds if all members are
 * replicas, and its master is none of them. The cluster is a standby then, and the first such replica leads it.
 */
export const withOutsideMaster = (
  reading: Reading,
  members: readonly { readonly node: NodeId }[],
  { known, resolve }: { known(node: NodeId): Fields; resolve(id: string): NodeId },
): Reading => {
  const { fields } = reading;
  const master = text(fields.leader);
  if (fields.sources == null || master === null) return reading;
  const leads = members.every(
    ({ node }) => node !== resolve(master) && (node === reading.node || known(node).role === 'follower'),
  );
  const changed = leads
    ? { role: 'leader', leader: null, obstacle: null, standby: null }
    : { sources: null, runningSources: null };
  return { ...reading, fields: { ...fields, ...changed } };
};
