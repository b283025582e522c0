import { rm, writeFile } from 'node:fs/promises';

import { call, evaluate } from '../../../conformance/systems/rabbitmq.ts';
import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/rabbitmq.ts';

/** Its supervisor gives up after a few crashes. */
const CRASH_MESSAGE_STORE = `[begin catch exit(rabbit_vhost_msg_store:vhost_store_pid(<<"/">>, msg_store_persistent), kill),
  timer:sleep(700) end || _ <- lists:seq(1, 6)]`;

export const cases: readonly Case[] = [
  {
    name: 'node-left-drained',
    source: 'https://github.com/rabbitmq/rabbitmq-server/issues/3370',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: ({ follower }) => call(follower, 'rabbit_maintenance drain []'),
  },
  {
    name: 'virtual-host-down',
    source: 'https://github.com/swirlai/swirl-search/issues/56',
    writes: 'fail',
    inject: ({ all }) =>
      Promise.all(
        all.map(async (member) => {
          // Without its folder, the store can't recover.
          const stores = `${member.folder}/data/rabbit@${member.address}/msg_stores`;
          await rm(stores, { recursive: true });
          await writeFile(stores, '');
          await evaluate(member, CRASH_MESSAGE_STORE);
        }),
      ),
  },
  {
    name: 'queue-processes-gone',
    source: 'https://github.com/rabbitmq/rabbitmq-server/issues/11561',
    writes: 'fail',
    inject: ({ all }) =>
      Promise.all(
        all.map((member) => evaluate(member, `ra:stop_server(quorum_queues, {'%2F_orders', node()})`)),
      ),
  },
  {
    name: 'queue-has-one-member',
    source: 'https://github.com/rabbitmq/rabbitmq-server/issues/3850',
    cause: 'The quorum queues were declared before the other nodes had joined, and so have only one member.',
    writes: 'succeed',
    margin: 0,
    needed: 'leader',
    // Shrinking them leads to the same state.
    inject: async ({ leader, follower, other }) => {
      for (const { address } of [follower, other])
        await call(leader, `rabbit_quorum_queue shrink_all ['rabbit@${address}']`);
    },
  },
  {
    name: 'disk-limit-too-high',
    source: 'https://github.com/pmorelli92/bunnify/issues/115',
    cause: 'disk_free_limit is higher than the free space, so the disk alarm blocks all publishers.',
    writes: 'fail',
    inject: ({ all }) =>
      Promise.all(all.map((member) => call(member, 'rabbit_disk_monitor set_disk_free_limit ["16GB"]'))),
  },
];
