import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createDiscoveries } from '../discoveries.ts';
import type { DiscoveryConfig } from '../discovery.ts';

/*
 * The part of the Kubernetes API that lists services and reports their changes (Kubernetes documentation, "Kubernetes API
 * Concepts": "Efficient detection of changes"). `kubernetes-sd.real.test.ts` uses a real API server, if one is installed.
 */

const serviceOf = (name: string, version: number, port = 80) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { namespace: 'shop', name, uid: name, resourceVersion: String(version) },
  spec: { type: 'ClusterIP', ports: [{ port }] },
});

const startApi = async (t: TestContext, services: readonly object[]) => {
  const watchers = new Set<ServerResponse>();
  const asked: string[] = [];
  let watched = Promise.withResolvers<void>();
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://api');
    response.setHeader('content-type', 'application/json');
    if (pathname === '/api/v1') {
      const resource = {
        name: 'services',
        kind: 'Service',
        namespaced: true,
        singularName: '',
        verbs: ['list'],
      };
      response.end(JSON.stringify({ kind: 'APIResourceList', groupVersion: 'v1', resources: [resource] }));
    } else if (searchParams.has('watch')) {
      response.flushHeaders();
      watchers.add(response.once('close', () => watchers.delete(response)));
      watched.resolve();
    } else {
      asked.push(`${pathname} ${searchParams.get('labelSelector') ?? ''}`.trim());
      response.end(
        JSON.stringify({
          kind: 'ServiceList',
          apiVersion: 'v1',
          metadata: { resourceVersion: '1' },
          items: services,
        }),
      );
    }
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    asked,
    /** Reports a change to everybody who watches. */
    report: async (type: 'ADDED' | 'MODIFIED' | 'DELETED', object: object): Promise<void> => {
      await watched.promise;
      for (const watcher of watchers) watcher.write(`${JSON.stringify({ type, object })}\n`);
    },
    /** Ends all watches, as API servers do after some minutes. */
    endWatches: async (): Promise<void> => {
      await watched.promise;
      watched = Promise.withResolvers();
      for (const watcher of watchers) watcher.end();
    },
  };
};

test('targets follow the changes that the API reports, also after a watch has ended', async (t) => {
  const api = await startApi(t, [serviceOf('web', 1)]);
  const entry: DiscoveryConfig = {
    key: 'kubernetes_sd_configs',
    settings: {
      role: 'service',
      api_server: api.url,
      namespaces: { names: ['shop'] },
      selectors: [{ role: 'service', label: 'team=a' }],
    },
    access: OPEN_ACCESS,
    folder: '/',
    areAddresses: false,
  };
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  let changed = Promise.withResolvers<void>();
  const discoveries = createDiscoveries({
    connector: createConnector(),
    onChange: () => changed.resolve(),
    signal: stopping.signal,
  });
  const next = async (): Promise<readonly string[]> => {
    await changed.promise;
    changed = Promise.withResolvers();
    return discoveries.groupsOf(entry).flatMap(({ targets }) => targets);
  };
  await discoveries.configure([entry]);
  assert.deepEqual(await next(), ['web.shop.svc:80']);
  assert.deepEqual(api.asked, ['/api/v1/namespaces/shop/services team=a']);
  await api.report('ADDED', serviceOf('db', 2, 5432));
  assert.deepEqual((await next()).toSorted(), ['db.shop.svc:5432', 'web.shop.svc:80']);
  await api.endWatches();
  await api.report('MODIFIED', serviceOf('db', 3, 5433));
  assert.deepEqual((await next()).toSorted(), ['db.shop.svc:5433', 'web.shop.svc:80']);
  await api.report('DELETED', serviceOf('web', 4));
  assert.deepEqual(await next(), ['db.shop.svc:5433']);
  assert.deepEqual(discoveries.errorsOf(entry), []);
});
