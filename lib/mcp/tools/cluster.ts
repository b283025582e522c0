import type { IncidentsDto } from '#lib/incidents/api/schema.ts';
import { statusRank } from '#lib/model/status.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import type { Fields } from '../answer.ts';
import { NAME, time } from './arguments.ts';
import { clusterRow, confinedNote, incidentRow } from './rows.ts';
import { tool } from './tool.ts';

const INCIDENTS = 5;

const memberRow = (member: ClusterDto['members'][number]): Fields => ({
  node: member.node,
  status: member.status,
  role: member.role,
  membership: member.membership,
  lag: member.lag,
  lagMs: member.lagMs,
  isMaintained: member.isMaintained,
  says: member.words,
  readError: member.readError,
});

export const clusterTool = tool({
  name: 'get_cluster',
  title: 'A cluster',
  description:
    'One cluster now or at a past time: its verdict, leader, quorum, members (worst first), broken links and latest incidents.',
  input: {
    cluster: NAME.describe('The id of the cluster, as whats_wrong lists it.'),
    at: time('A past time. Absent: now.'),
  },
  run: async ({ cluster: id, at }, caller) => {
    const cluster = await caller.read<ClusterDto>(`/api/clusters/${encodeURIComponent(id)}`, { at });
    const latest = await caller.read<IncidentsDto>('/api/incidents', { cluster: id, at, limit: INCIDENTS });
    const { leader, quorum, groups } = cluster;
    return {
      data: {
        at: cluster.at,
        ...clusterRow(cluster, caller),
        leader: leader && { state: leader.state, node: leader.node, since: leader.since },
        quorum: quorum && {
          voters: quorum.voters,
          needed: quorum.quorumSize,
          toleratesFailures: quorum.margin.pessimistic,
        },
        dependsOn: cluster.dependsOn,
        members: cluster.members
          .toSorted((a, b) => statusRank(a.status) - statusRank(b.status))
          .map(memberRow),
        brokenLinks: cluster.brokenLinks.map(({ from, to }) => ({ from, to })),
        groups: groups && {
          unit: groups.unit,
          total: groups.total,
          withoutLeader: groups.withoutLeader,
          underReplicated: groups.underReplicated,
        },
        incidents: latest.incidents.map((each) => incidentRow(each, caller)),
      },
      hasMore: { incidents: latest.next !== null },
      notes: [confinedNote(caller)],
    };
  },
});
