import { z } from 'zod';

import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { WORKING } from '#lib/consensus/readings/states.ts';

import { virtualHostsIn } from './virtual-hosts.ts';

/** From prometheus_rabbitmq_alarm_metrics_collector.erl. The field `refusal` says what they stop, and has the remedy. */
export const STATUS_STATES: StateTable = {
  alarm: {
    read: { field: 'alarms' },
    values: {
      memory: { ...WORKING, is: 'fault', meaning: 'state.rabbitmq.memory' },
      'disk space': { ...WORKING, is: 'fault', meaning: 'state.rabbitmq.disk' },
    },
  },
};

const Nodes = z.array(z.object({ name: z.string(), partitions: z.array(z.string()).catch([]) }));

/** From rabbit_mgmt_wm_nodes.erl. A node that is drained or doesn't run has closed its ports, so it can't report that. */
export const NODE_STATES: StateTable = {
  partitions: {
    read: {
      derive: ({ memberId }, _before, body) => {
        const nodes = Nodes.safeParse(body.kind === 'json' ? body.value : null).data;
        const own = nodes?.find(({ name }) => name === memberId);
        return own === undefined ? null : own.partitions.length === 0 ? 'empty' : 'not empty';
      },
    },
    values: {
      empty: WORKING,
      'not empty': { ...WORKING, is: 'fault', meaning: 'state.rabbitmq.partitioned' },
    },
  },
};

/** From `vhost_cluster_state` in rabbit_vhost.erl: the state of each virtual host on the node that responds. */
export const VHOST_STATES: StateTable = {
  cluster_state: {
    read: {
      derive: ({ memberId }, _before, body) =>
        virtualHostsIn(body).flatMap(({ cluster_state: byNode }) => byNode[String(memberId)] ?? []),
    },
    values: {
      running: WORKING,
      stopped: {
        ...WORKING,
        is: 'fault',
        serves: false,
        meaning: 'state.rabbitmq.vhost-stopped',
        remedy: 'next.rabbitmq.restart-vhost',
      },
      nodedown: { ...WORKING, is: 'passing', serves: false },
    },
  },
};
