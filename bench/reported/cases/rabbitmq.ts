import { call } from '../../operations/rabbitmq.ts';
import type { Case } from '../case.ts';

export { secured } from '../../operations/rabbitmq.ts';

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
];
