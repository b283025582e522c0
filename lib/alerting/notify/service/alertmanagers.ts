import { linkTo } from '#lib/alerting/link.ts';
import type { AlertingConfig } from '#lib/alerting/config/alerting-keys.ts';
import { alertmanagersOf } from '#lib/alerting/config/alertmanagers.ts';
import type { Alertmanager } from '#lib/alerting/config/alertmanagers.ts';
import type { AlertsConfig } from '#lib/alerting/config/config.ts';
import type { Duty } from '#lib/alerting/duty.ts';
import { sentLabels } from '#lib/alerting/rules/cluster-label.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { RuleManager } from '#lib/alerting/rules/service/rule-manager.ts';
import { compileRelabel } from '#lib/discovery/relabel/relabel.ts';
import type { Relabel } from '#lib/discovery/relabel/relabel.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes, withClient } from '#lib/runtime/network/request-once.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

const TURN_MS: Ms = 1000;
/** Alertmanager forgets an alert that isn't sent again, so each one is repeated this often (Prometheus's default). */
const RESEND_MS: Ms = 60_000;
/** How long Alertmanager keeps an alert without hearing of it. */
const VALID_MS: Ms = 4 * RESEND_MS;
const RETRY_MS: Ms = 5000;
const MAX_ALERTS = 256;
const ANSWER_BYTES = 16 * 1024;

/** What a server knows. */
interface Followed {
  readonly server: Alertmanager;
  readonly relabel: Relabel;
  /** When each alert was last sent, and whether it fired then. */
  readonly sent: Map<string, { readonly at: Ms; readonly isFiring: boolean }>;
  isBusy: boolean;
  /** Null: the last request succeeded. */
  error: string | null;
  retryAt: Ms;
}

export interface AlertmanagersOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  readonly duty?: Duty | undefined;
  readonly rules: Pick<RuleManager, 'alerts'>;
  readonly config: () => Pick<AlertsConfig, 'alerting' | 'externalLabels'>;
  readonly externalUrl: () => string;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

/**
 * Sends all alerts of our rules to the Alertmanagers of the configuration, as Prometheus does. Nothing is stored: a
 * server that was down gets the alerts that fire when it is back.
 */
export const createAlertmanagers = (options: AlertmanagersOptions) => {
  const { clock, connector, rules, config, externalUrl, pause } = options;
  let configured: AlertingConfig | null = null;
  let followed: readonly Followed[] = [];
  let relabel = compileRelabel([]);

  /** Alerts that are active, and those that have resolved lately. */
  const alerts = (): readonly Alert[] => rules.alerts();

  const follow = (): void => {
    const next = config().alerting;
    if (next === configured) return;
    configured = next;
    relabel = compileRelabel(next.relabel);
    const known = new Map(followed.map((each) => [JSON.stringify(each.server), each]));
    followed = alertmanagersOf(next).map(
      (server) =>
        known.get(JSON.stringify(server)) ?? {
          server,
          relabel: compileRelabel(server.alertRelabel),
          sent: new Map(),
          isBusy: false,
          error: null,
          retryAt: 0,
        },
    );
  };

  const bodyOf = (alert: Alert, { relabel: relabelThere }: Followed, now: Ms): object[] => {
    const shared = relabel(sentLabels(alert, config().externalLabels));
    const labels = shared === null ? null : relabelThere(shared);
    if (labels === null) return [];
    return [
      {
        labels,
        annotations: alert.annotations,
        startsAt: new Date(alert.firedAt ?? now).toISOString(),
        endsAt: new Date(alert.resolvedAt ?? now + VALID_MS).toISOString(),
        generatorURL: linkTo(externalUrl(), `/rules/${encodeURIComponent(alert.ruleId)}`),
      },
    ];
  };

  const post = async (
    { url, access, timeoutMs }: Alertmanager,
    body: object,
    signal: AbortSignal,
  ): Promise<void> => {
    const { origin, pathname } = new URL(url);
    const client = connector.client(origin, access, { keepAliveTimeout: 1, maxResponseSize: ANSWER_BYTES });
    return withClient(client, async () => {
      const { status, body: received } = await requestBytes(client, {
        url: { origin, pathname, search: '' },
        method: 'POST',
        headers: {
          'content-type': 'application/json',
          ...UNTRACED,
          ...(await connector.headers(access)),
        },
        body: JSON.stringify(body),
        timeoutMs,
        signal,
      });
      if (status < 200 || status >= 300) throw new Error(describeResponse(status, received));
    });
  };

  /** Sends what is new or must be repeated. */
  const update = async (entry: Followed, signal: AbortSignal): Promise<void> => {
    const now = clock.wall();
    const due: Alert[] = [];
    const ids = new Set<string>();
    for (const alert of alerts()) {
      const before = entry.sent.get(alert.id);
      ids.add(alert.id);
      // An alert that resolved while the server couldn't be reached is over there, too.
      if (alert.state === 'pending' || (alert.state === 'resolved' && before === undefined)) continue;
      const isFiring = alert.state === 'firing';
      if (before?.isFiring === isFiring && Math.abs(now - before.at) < RESEND_MS) continue;
      due.push(alert);
    }
    for (const id of entry.sent.keys()) if (!ids.has(id)) entry.sent.delete(id);
    for (let i = 0; i < due.length; i += MAX_ALERTS) {
      const part = due.slice(i, i + MAX_ALERTS);
      const body = part.flatMap((alert) => bodyOf(alert, entry, now));
      if (body.length > 0) await post(entry.server, body, signal);
      for (const { id, state } of part) entry.sent.set(id, { at: now, isFiring: state === 'firing' });
    }
  };

  const turn = async (entry: Followed, signal: AbortSignal): Promise<void> => {
    if (options.duty?.standing() === 'quiet') return;
    if (entry.error !== null)
      taskFailed(`sending alerts to Alertmanager ${new URL(entry.server.url).host}`, entry.error);
    if (entry.isBusy || clock.mono() < entry.retryAt) return;
    entry.isBusy = true;
    try {
      await update(entry, signal);
      entry.error = null;
    } catch (cause) {
      entry.error = messageOf(cause);
      entry.retryAt = clock.mono() + RETRY_MS;
    }
    entry.isBusy = false;
  };

  return {
    run: async (signal: AbortSignal): Promise<void> => {
      while (!signal.aborted) {
        follow();
        for (const entry of followed) void turn(entry, signal);
        await pause(TURN_MS, signal);
      }
    },
  };
};
