import assert from 'node:assert/strict';
import path from 'node:path';

import { serveMetrics, serveWebhook, startRaft } from '#lib/engine/testdata/servers.ts';
import type { Delivery, Raft } from '#lib/engine/testdata/servers.ts';
import { serveDns } from '#lib/probes/testdata/dns-server.ts';
import { serveGrpc } from '#lib/probes/testdata/grpc-server.ts';

/** What a release monitors while it is recorded, and the current code when it is compared with the recording. */

/** Has a folder for each release. */
export const RECORDINGS = path.join(import.meta.dirname, 'testdata');

/** What a release said about the data that it had stored: `stored.json`. */
export interface Stored {
  /** By request, the parts of its response that time doesn't change. */
  readonly responses: Readonly<Record<string, unknown>>;
  /** Null: it had no accounts. */
  readonly credentials: {
    readonly name: string;
    readonly password: string;
    readonly token: string;
    /** Like `responses`, for this user. */
    readonly responses?: Stored['responses'];
  } | null;
}

/** A request that reads something stored, and the fields of its response to keep, at any depth. */
export type Read = readonly [address: string, fields: string];

/** Sends requests such as `GET /api/nodes`, which must succeed. */
export interface Client {
  /** @param token a bearer token */
  text(line: string, body?: unknown, token?: string): Promise<string>;
  json<Answer>(line: string, body?: unknown): Promise<Answer>;
}

export const createClient = (
  send: (line: string, body: unknown, token?: string) => Promise<Response>,
): Client => {
  const text: Client['text'] = async (line, body, token) => {
    const response = await send(line, body, token);
    const answer = await response.text();
    assert.ok(response.ok, `${line}: ${response.status} ${answer}`);
    return answer;
  };
  return { text, json: async (line, body) => JSON.parse(await text(line, body)) };
};

export interface Scene {
  /** A `quorate.yml` without `self` and `storage`. */
  readonly config: string;
  readonly kv: Raft;
  /** The messages about `NodeDown`. */
  readonly received: readonly Delivery[];
  stop(): Promise<void>;
}

/** @param hasChecks false for a release without gRPC, DNS and write checks */
export const startScene = async (hasChecks = true): Promise<Scene> => {
  const kv = await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '42');
  let scrapes = 0;
  const shop = await serveMetrics(
    () => `orders_total ${(scrapes += 1)}\nqueue_ratio{queue="订单"} ${1 / scrapes}\n`,
  );
  const web = await serveMetrics(() => '');
  const webhook = await serveWebhook();
  const cart = await serveGrpc();
  const resolver = await serveDns([{ type: 'A', name: 'shop.example.org', data: '127.0.0.1' }]);
  const writtenKv = kv.config.replace(/ }$/, ', write_check: { method: PUT, path: /kv/quorate } }');
  const checks = `
  - { name: cart, grpc: { service: shop.Cart }, static_configs: [{ targets: ['${cart.address}'] }] }
  - { name: resolver, dns: { name: shop.example.org }, static_configs: [{ targets: ['${resolver.address}'] }] }`;
  const servers = [kv, shop, web, webhook, cart, resolver];
  return {
    config: `
global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
clusters: [${hasChecks ? writtenKv : kv.config}]
scrape_configs: [{ job_name: shop, static_configs: [{ targets: ['${shop.address}'] }] }]
heartbeats:
  - { name: edge, push: { interval: 1m } }
  - { name: web, pull: { path: /metrics }, static_configs: [{ targets: ['${web.address}'] }] }${hasChecks ? checks : ''}
notify:
  route: { receiver: nobody, routes: [{ receiver: ops, matchers: ['alertname="NodeDown"'], group_wait: 0s }] }
  receivers: [{ name: nobody }, { name: ops, webhook_configs: [{ url: 'http://${webhook.address}/' }] }]
`,
    kv,
    received: webhook.received,
    stop: async () => void (await Promise.all(servers.map(async (server) => server.stop()))),
  };
};
