import assert from 'node:assert/strict';
import { test } from 'node:test';

import { message } from '#lib/messages/message.ts';
import { renderText } from '#lib/messages/render.ts';

import type { GroupsSummary } from '../view/partitions/replication-groups.ts';
import { affected } from '../findings/sentences/groups.ts';

const without = (id: string) => {
  const groups = { worst: [{ id, state: 'no-leader' }], withoutLeader: 1 } as unknown as GroupsSummary;
  const params = { name: 'events', groups: 'partition 1', ...affected(groups, 'no-leader') };
  return renderText(message('verdict.groups-leaderless', params), 'en');
};

test('says that consumer groups stop if their offsets are unavailable', () => {
  assert.match(
    without('__consumer_offsets-7'),
    /Affected: __consumer_offsets-7\. Consumer groups .* stop\.$/,
  );
  assert.match(without('orders-7'), /Affected: orders-7\.$/);
});
