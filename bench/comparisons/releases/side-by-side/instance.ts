import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { noticesOf, notifyAtOnce } from '#bench/real/conformance/notices.ts';
import type { Period } from '#bench/real/conformance/outcome.ts';
import type { Watcher } from '#bench/real/conformance/scene.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { USUAL_SETTINGS } from '#lib/model/alerts/route-settings.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import type { Sent } from './differences.ts';

/** `prompt` gets each alert at once. `form` has the settings that the form of a receiver proposes. */
export type ReceiverName = 'prompt' | 'form';

/** A Quorate of some build, with receivers of its own. */
export interface Instance {
  /** As the faults of the conformance suite need it. */
  watcher(): Watcher;
  restart(signal: NodeJS.Signals): Promise<void>;
  /** The clusters that aren't calm, and the critical alerts that fire. */
  troubles(): Promise<string[]>;
  /** The alerts that began in a period, and that a receiver has got by now. */
  sentIn(period: Period, receiver: ReceiverName): Sent[];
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
  const receivers = { prompt: await startReceiver(), form: await startReceiver() };
  const dataDir = mkdtempSync(path.join(tmpdir(), 'quorate-release-'));
  const start = (): Promise<Product> =>
    startProduct({
      command: [path.join(checkout, 'bin/quorate.ts'), 'serve'],
      dataDir,
      config: JSON.stringify({ ...config, notify: notifyAtOnce(receivers.prompt.url) }),
    });
  let product = await start();
  await product.change('POST /api/receivers', {
    ...USUAL_SETTINGS,
    name: 'form',
    kind: 'webhook',
    url: receivers.form.url,
  });
  const stop = async (): Promise<void> => {
    await Promise.all([product.stop(), receivers.prompt.stop(), receivers.form.stop()]);
    rmSync(dataDir, { recursive: true, force: true });
  };
  return {
    watcher: () => ({
      name,
      product,
      verdicts: [],
      notices: () => noticesOf(receivers.prompt.received),
      stop,
    }),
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
    sentIn: ({ from, to }, receiver) => {
      const all = receivers[receiver].received.flatMap(({ at, body }) =>
        body.alerts.map((alert) => ({ ...alert, at })),
      );
      const byAlert = Map.groupBy(all, ({ fingerprint, startsAt }) => `${fingerprint} ${startsAt}`);
      return [...byAlert.values()].flatMap(([first, ...later]) =>
        first === undefined || Date.parse(first.startsAt) < from || Date.parse(first.startsAt) >= to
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
