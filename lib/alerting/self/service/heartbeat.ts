import { randomUUID } from 'node:crypto';

import type { AlertsConfig } from '#lib/alerting/config/config.ts';
import type { NotificationSender } from '#lib/alerting/notify/service/notification-sender.ts';
import { testMessage } from '#lib/alerting/receivers/service/receiver-test.ts';
import { message } from '#lib/messages/message.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

import type { Canary } from './canary.ts';

export interface HeartbeatOptions {
  readonly clock: Clock;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly canary: Pick<Canary, 'status'>;
  readonly appender: Appender;
  readonly config: () => AlertsConfig;
  readonly externalUrl: () => string;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

const REST_MS = 1000;
const TIMEOUT_MS = 10_000;
const WATCHDOG = {
  labels: { alertname: 'Watchdog', severity: 'info' },
  annotations: { summary: 'Quorate works. If this message stops, it no longer notifies anybody.' },
};

/**
 * Reports to a service outside, at regular intervals, that the canary arrives. If the reports
 * stop, that service notifies people. Failures are also a series, for a built-in rule.
 */
export const createHeartbeat = (options: HeartbeatOptions) => {
  const { clock, log, sender, canary, appender, config, externalUrl, pause } = options;
  let before: string | null = null;

  /** @returns why the report wasn't sent; null: it was */
  const report = async (url: string, signal: AbortSignal): Promise<string | null> => {
    const { stuck } = canary.status();
    if (stuck !== null) return `the canary is stuck at the stage "${stuck}"`;
    const at = clock.wall();
    const key = `heartbeat-${randomUUID()}`;
    const { message: content } = testMessage({ name: 'heartbeat' }, key, at, externalUrl(), WATCHDOG);
    const { error } = await sender.send(
      {
        kind: 'webhook',
        settings: { url },
        authorization: null,
        timeoutMs: TIMEOUT_MS,
        message: content,
        key,
      },
      signal,
    );
    return error;
  };

  const record = (error: string | null): void => {
    const labels = { __name__: 'quorate_heartbeat_success' };
    appender.append({ at: clock.wall(), values: [{ labels, value: error === null ? 1 : 0 }], stale: [] });
    if ((error === null) === (before === null)) return;
    before = error;
    const isSent = error === null;
    const stored = log.apply((_at, event) => ({
      change: {
        events: [
          event({
            kind: isSent ? 'notification.sent' : 'notification.failed',
            severity: isSent ? 'info' : 'warning',
            cluster: null,
            node: null,
            title: isSent ? message('heartbeat.sent') : message('heartbeat.failed', { error }),
            detail: { receiver: 'heartbeat', error },
          }),
        ],
      },
      result: undefined,
    }));
    stored.catch(() => undefined); // rejects only during shutdown
  };

  return {
    run: async (signal: AbortSignal): Promise<void> => {
      let dueAt = clock.mono();
      while (!signal.aborted) {
        const { heartbeat } = config().self;
        const { deliveredAt, stuck } = canary.status();
        const isKnown = deliveredAt !== null || stuck !== null; // the first canary takes a few seconds
        if (heartbeat !== null && isKnown && clock.mono() >= dueAt) {
          // After a pause, the canary is stuck for a few seconds. The report follows as soon as it has passed.
          dueAt = clock.mono() + (stuck === null ? heartbeat.intervalMs : 0);
          const error = await report(heartbeat.url, signal).catch(messageOf);
          if (!signal.aborted) record(error);
        }
        if (heartbeat !== null && before !== null)
          taskFailed('self.heartbeat', before, {
            everyMs: TIMEOUT_MS,
            patienceMs: heartbeat.intervalMs + 3 * TIMEOUT_MS,
          });
        await pause(REST_MS, signal);
      }
    },
  };
};
