import { message } from '#lib/messages/message.ts';
import { LOSS_REPORTED_MS } from '#lib/model/clusters/data-loss.ts';
import { listed } from '#lib/model/strings/listed.ts';

import { isStrings } from '#lib/consensus/readings/statement.ts';
import { worded } from '#lib/consensus/findings/sentences/wording.ts';
import type { FindingAlert } from '../alerts.ts';
import { reported } from '../facts.ts';
import type { Facts } from '../facts.ts';
import { about, impact } from '../kind.ts';
import type { Evidence } from '../kind.ts';
import { membersWith } from '../nodes.ts';

const MAX_GROUPS = 4;

const DATA_LOST: FindingAlert = {
  name: 'DataLost',
  // `RedisDataLost` fires in its place: see `general-alerts.ts`.
  unless: 'quorate_cluster_info{system=~"redis.*"}',
  inMaintenance: 'sent',
  severity: 'critical',
  summary: '{{ $labels.cluster }} has lost data in a restart.',
  description: 'A member came back with less than it had, and leads. This alert ends after 15 minutes.',
};

/** The same finding of the last verdict, which also outlives a restart of Quorate; null: there is none, or it is old. */
const stillReported = ({ before, now }: Facts, kind: string): Evidence | null => {
  const known = before?.findings?.find((each) => each.kind === kind);
  return known !== undefined && now - known.since < LOSS_REPORTED_MS
    ? { subjects: known.subjects, since: known.since }
    : null;
};

/** Impacts on the data itself. An incident keeps them in its title. */
export const DATA_FAULTS = {
  'data-lost': impact({
    meaning: 'In the last 15 minutes, a member came back with less data than it had, and leads that data.',
    effect: 'harms-data',
    find: reported((facts) => {
      const { nodes, known, view } = facts;
      const isRecent = (at: unknown): boolean =>
        typeof at === 'number' && view.outlook.at - at < LOSS_REPORTED_MS;
      return (
        about(nodes.filter(({ node }) => isRecent(known?.(node).dataLostAt))) ??
        stillReported(facts, 'data-lost')
      );
    }),
    say: (_facts, { name }) => worded(message('verdict.data-lost', { name })),
    why: ({ cluster, known }, { nodes, subjects = [] }) => {
      const groups = subjects
        .map((node) => known?.(node).lostGroups)
        .filter(isStrings)
        .flat();
      if (groups.length > 0) return message('why.groups-lost', { nodes, groups: listed(groups, MAX_GROUPS) });
      return message(cluster.system.startsWith('redis') ? 'why.data-lost' : 'why.member-lost', { nodes });
    },
    past: {
      'why.data-lost': 'why.data-lost',
      'why.groups-lost': 'why.groups-lost',
      'why.member-lost': 'why.member-lost',
    },
    recall: (name) => message('past.data-lost', { name }),
    alerts: [DATA_LOST, 'RedisDataLost'],
    next: ({ system }) => message('next.restore', { system }),
  }),
  'records-lost': impact({
    meaning: 'In the last 15 minutes, a replica that wasn’t in sync became the leader of a partition.',
    effect: 'harms-data',
    find: (facts) =>
      facts.hasUncleanElection === true ? { since: facts.now } : stillReported(facts, 'records-lost'),
    say: (_facts, { name }) => worded(message('verdict.records-lost', { name })),
    why: () => message('why.records-lost'),
    past: { 'why.records-lost': 'why.records-lost' },
    recall: (name) => message('past.records-lost', { name }),
    alerts: ['KafkaUncleanLeaderElection'],
    next: () => message('next.resend'),
  }),
  'data-differs': impact({
    meaning: 'Members have applied the same log, but have different data.',
    effect: 'harms-data',
    find: (facts) => about([...membersWith(facts, 'diverged'), ...membersWith(facts, 'disputed')]),
    say: (_facts, { name }) => worded(message('verdict.data-differs', { name })),
    recall: (name) => message('past.data-differed', { name }),
    alerts: ['MemberDiverged'],
    next: { none: 'Its cause, `diverged` or `data-disputed`, has one.' },
  }),
};
