import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { noticesOf, notifyAtOnce } from '#bench/real/conformance/notices.ts';
import type { Watcher } from '#bench/real/conformance/scene.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import type { Sent } from './differences.ts';

/** A Quorate of some build, with a receiver of its own. */
export interface Instance {
  /** As the faults of the conformance suite need it. */
  watcher(): Watcher;
  restart(signal: NodeJS.Signals): Promise<void>;
  /** The clusters that aren't calm, and the critical alerts that fire. */
  troubles(): Promise<string[]>;
  /** The alerts whose first message arrived since then. */
  sentSince(from: Ms): Sent[];
  stop(): Promise<void>;
}

/** Nodes that go down in step after step count as unstable and recovering for minutes. */
const LASTING = ['condition', 'nodes-degraded', 'recovering', 'restarted'];

const isCalm = ({ level, findings = [] }: ClustersDto['clusters'][number]['verdict']): boolean =>
  level === 'healthy' ||
  (findings.length > 0 && findings.every(({ kind, effect }) => effect === 'none' || LASTING.includes(kind)));

/** @param config the content of `quorate.yml`, without `notify` */
export const startInstance = async (
  checkout: string,
  name: Watcher['name'],
  config: object,
): Promise<Instance> => {
  const receiver = await startReceiver();
  const dataDir = mkdtempSync(path.join(tmpdir(), 'quorate-release-'));
  const start = (): Promise<Product> =>
    startProduct({
      command: [path.join(checkout, 'bin/quorate.ts'), 'serve'],
      dataDir,
      config: JSON.stringify({ ...config, notify: notifyAtOnce(receiver.url) }),
    });
  let product = await start();
  const stop = async (): Promise<void> => {
    await Promise.all([product.stop(), receiver.stop()]);
    rmSync(dataDir, { recursive: true, force: true });
  };
  return {
    watcher: () => ({ name, product, verdicts: [], notices: () => noticesOf(receiver.received), stop }),
    restart: async (signal) => {
      await product.stop(signal);
      product = await start();
    },
    troubles: async () => {
      const { clusters } = await product.get<ClustersDto>('/api/clusters');
      const { alerts } = await product.get<AlertsDto>('/api/alerts?state=firing');
      return [
        ...clusters.flatMap(({ verdict }) => (isCalm(verdict) ? [] : verdict.sentence.text)),
        ...alerts.flatMap(({ rule, labels }) => (labels.severity === 'critical' ? rule : [])),
      ];
    },
    sentSince: (from) => {
      const all = receiver.received.flatMap(({ at, body }) => body.alerts.map((alert) => ({ ...alert, at })));
      const byAlert = Map.groupBy(all, ({ fingerprint, startsAt }) => `${fingerprint} ${startsAt}`);
      return [...byAlert.values()].flatMap(([first, ...later]) =>
        first === undefined || first.at < from
          ? []
          : {
              name: first.labels.alertname ?? '',
              severity: first.labels.severity ?? '',
              cluster: first.labels.cluster ?? '',
              node: first.labels.node ?? '',
              summary: first.annotations.summary ?? '',
              afterSeconds: Math.round((first.at - from) / 1000),
              isResolved: (later.at(-1) ?? first).status === 'resolved',
            },
      );
    },
    stop,
  };
};
