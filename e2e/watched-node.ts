import { expect } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { NodesDto, StatusDto } from '#lib/status/schema.ts';

import { startSite } from './servers.ts';

/** A route that sends every alert to a webhook at once. */
const notifying = (url: string): string => `
notify:
  route: { receiver: hook, group_by: ['...'], group_wait: 0s, group_interval: 1s }
  receivers: [{ name: hook, webhook_configs: [{ url: "${url}" }] }]
`;

/** Starts Quorate on a data folder, with one node and a receiver in a configuration file outside of it. */
export const watchNode = async (dataDir: string, more = '') => {
  const [receiver, node] = await Promise.all([startReceiver(), startSite()]);
  node.put('/', 'ok');
  const address = new URL(node.sameSite).host;
  const config = `${notifying(receiver.url)}${more}
heartbeats: [{ name: web, interval: 500ms, pull: { path: / }, static_configs: [{ targets: ["${address}"] }] }]`;
  const product = await startProduct({ dataDir, config, isConfigApart: true });
  const sent = (name: string, status = 'firing') =>
    receiver.received
      .flatMap(({ body }) => body.alerts)
      .filter((alert) => alert.labels.alertname === name && alert.status === status);
  const waitFor = <T>(
    what: string,
    check: () => Promise<T | false | undefined> | T | false | undefined,
  ): Promise<T> =>
    eventually(what, check, 60_000).catch((cause: unknown) => {
      throw new Error(`${what}:\n${product.output()}`, { cause });
    });
  return {
    product,
    sent,
    waitFor,
    troubles: async () => (await product.get<StatusDto>('/api/status')).troubles,
    /** Stops the node, and expects that the receiver and the list of alerts tell of it. */
    expectPage: async (): Promise<void> => {
      await waitFor('the node is up', async () =>
        (await product.get<NodesDto>('/api/nodes')).nodes.some(
          ({ id, state }) => id === address && state === 'up',
        ),
      );
      await node.close();
      await waitFor('NodeDown arrives', () => sent('NodeDown').some(({ labels }) => labels.node === address));
      const { alerts } = await waitFor('alerts are listed', () => product.get<AlertsDto>('/api/alerts'));
      expect(alerts.map(({ rule }) => rule)).toContain('NodeDown');
      expect((await fetch(`${product.url}/-/healthy`)).status).toBe(200);
    },
    stop: async (): Promise<void> => {
      await product.stop();
      await Promise.all([receiver.stop(), node.close()]);
    },
  };
};
