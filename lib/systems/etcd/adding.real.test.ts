import assert from 'node:assert/strict';
import { request } from 'node:http';
import { test } from 'node:test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { ClusterDto, TimelineDto } from '#lib/status/schema.ts';

const NAMES = ['n1', 'n2', 'n3'];

for (const role of ['leader', 'follower'])
  test(
    `a ${role} whose member list comes late is one member, also in the history`,
    { skip: noEtcd ?? false },
    async (t) => {
      const [etcd, product] = await Promise.all([startEtcd(), startProduct()]);
      t.after(() => Promise.all([etcd.stop(), product.stop()]));
      const leader = await eventually(
        'a leader',
        async () => (await Promise.all(etcd.members.map(etcd.statement)))[0]?.leader,
      );
      const seed = etcd.members.find(({ name }) => (name === leader) === (role === 'leader'));
      const list = Promise.withResolvers<void>();
      const proxy = await serve(async (incoming, response) => {
        const { url, method, headers } = incoming;
        if (url === '/v3/cluster/member/list') await list.promise;
        const upstream = request(`http://${seed?.address}${url}`, { method, headers }, (answer) =>
          answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
        );
        incoming.pipe(upstream.on('error', () => response.destroy()));
      });
      t.after(proxy.stop);
      const from = new Date().toISOString();
      const lanesOf = async (kind: string): Promise<TimelineDto['lanes']> =>
        (await product.get<TimelineDto>(`/api/timeline?cluster=orders&kinds=${kind}&from=${from}`)).lanes;

      await product.change('POST /api/targets', { kind: 'etcd', name: 'orders', address: proxy.address });
      await eventually('the role of the seed', async () =>
        (await lanesOf('role')).some(({ segments }) => segments.at(-1)?.value === role),
      );
      list.resolve();
      await eventually('the members', async () => {
        const { verdict, members } = await product.get<ClusterDto>('/api/clusters/orders');
        const agreeing = (await lanesOf('role')).filter(
          ({ segments }) => segments.at(-1)?.detail.leader === leader,
        );
        return verdict.level === 'healthy' && members.length === 3 && agreeing.length >= 3;
      });

      const { events } = await product.get<EventsDto>('/api/events');
      const roles = await lanesOf('role');
      assert.deepEqual(
        roles.map(({ subject }) => subject),
        NAMES.map((name) => `orders/${name}`),
      );
      assert.deepEqual(
        (await lanesOf('state')).map(({ subject }) => subject),
        NAMES,
      );
      const named = roles.flatMap(({ segments }) => segments.flatMap(({ detail }) => detail.leader ?? []));
      assert.deepEqual([...new Set(named)], [leader]);
      assert.deepEqual(
        events
          .filter(({ kind }) => /^(?:leader\.|member\.(?:added|removed|missing))/.test(kind))
          .map(({ title }) => title.code),
        ['leader.found'],
      );
    },
  );
