import { message } from '#lib/messages/message.ts';
import { listed } from '#lib/model/strings/listed.ts';

import { CLUSTER_DEGRADED } from '../alerts.ts';
import { reported } from '../facts.ts';
import { about, cause } from '../kind.ts';
import { membersWith } from '../nodes.ts';

const MAX_DIRECTORIES = 5;

/** Causes in how members store and apply writes, by their own measurements. */
export const STORAGE_FAULTS = {
  'log-offline': cause({
    meaning: 'A log directory of a broker has failed.',
    effect: 'weakens',
    find: reported(({ view }) => about([...new Set(view.writes.replicas?.offline?.map(({ node }) => node))])),
    why: reported(({ view }) => {
      const places =
        view.writes.replicas?.offline?.map(({ node, directory }) => `${node}:${directory}`) ?? [];
      return message('why.log-offline', {
        directories: listed(places, MAX_DIRECTORIES),
        count: places.length,
      });
    }),
    past: { 'why.log-offline': 'past.log-offline' },
    alerts: ['KafkaOfflineLogDirectory'],
    next: ({ nodes, count }) => message('next.disks', { nodes, count }),
  }),
  'flow-control': cause({
    meaning: 'Members are too slow to apply transactions, and flow control makes all writes wait for them.',
    effect: 'weakens',
    find: reported(
      (facts) => facts.view.alarms.includes('flow control') && about(membersWith(facts, 'stuck')),
    ),
    why: (_facts, { nodes, count }) => message('why.flow-control', { nodes, count }),
    past: { 'why.flow-control': 'past.flow-control' },
    canBePlanned: true,
    alerts: ['MemberNotServing'],
    next: ({ nodes }) => message('next.process-list', { nodes }),
  }),
  'slow-disk': cause({
    meaning: 'A member reports that its disk takes long to sync.',
    effect: 'weakens',
    find: reported(({ view }) => about(view.slow.disks)),
    why: (_facts, { nodes }) => message('why.slow-disk', { nodes }),
    past: { 'why.slow-disk': 'past.slow-disk' },
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    next: ({ nodes }) => message('next.slow-disk', { nodes }),
  }),
};
