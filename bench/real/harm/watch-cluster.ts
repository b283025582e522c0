import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';

import { noticesOf, notifyAtOnce } from '../conformance/notices.ts';
import type { Stage } from './case.ts';
import { clusterText, repeat } from './observe.ts';

/** A new cluster is asked at the fast pace for 15 s. */
const CALM_MS = 17_000;
const RECOVERY_SECONDS = 15;

/** Starts a Quorate with one cluster and a receiver, and waits until the cluster is healthy and calm. */
export const watchCluster = async ({ cleanup, startQuorate, report }: Stage, keys: object) => {
  const receiver = cleanup.adopt(await startReceiver(), (started) => started.stop());
  const product = await startQuorate({
    clusters: [{ name: 'kv', ...keys }],
    notify: notifyAtOnce(receiver.url),
    // Without it, a cluster that falls silent would look like a loss of our own network.
    self: { canary: [new URL(receiver.url).host] },
  });
  let [trouble, troubledAt] = ['', Date.now()];
  const verdict = async (): Promise<string> => {
    const said = await clusterText(product, 'kv').catch(String);
    if (!said.startsWith('healthy')) [trouble, troubledAt] = [said, Date.now()];
    return said;
  };
  const isCalm = (): Promise<boolean> => verdict().then(() => Date.now() - troubledAt > CALM_MS);
  await eventually(() => `a calm cluster, but ${trouble}`, isCalm, 90_000, 500);
  /** The alerts of a severity so far, including those that have ended. */
  const pages = (wanted = 'critical'): string =>
    noticesOf(receiver.received)
      .flatMap(({ name, severity, isFiring }) => (isFiring && severity === wanted ? name : []))
      .join(', ') || 'none';
  return {
    product,
    verdict,
    pages,
    /** Judges the time after a fault that only Quorate can notice. */
    expectNoPage: async (seconds: number, write: () => Promise<unknown>): Promise<void> => {
      const from = Date.now();
      const [writes] = await Promise.all([repeat(seconds, 1, write), repeat(seconds, 0.5, verdict)]);
      const after = Math.max(0, Math.ceil((troubledAt - from) / 1000));
      report('writes of a client', ...writes);
      report('critical alerts', pages(), pages() === 'none');
      report(
        'last verdict other than healthy',
        after === 0 ? 'none' : `after ${after} s: ${trouble}`,
        after <= RECOVERY_SECONDS,
      );
    },
  };
};
