import { createDispatcher } from '#lib/alerting/notify/dispatch.ts';
import type { Receiver, Route } from '#lib/alerting/notify/route.ts';
import type { RoutedAlert } from '#lib/alerting/notify/routed-alert.ts';
import { outboxRow } from '#lib/alerting/notify/service/outbox-row.ts';
import { builtinRules } from '#lib/alerting/rules/builtin-rules.ts';
import { evaluateGroup } from '#lib/alerting/rules/group.ts';
import type { GroupSurroundings } from '#lib/alerting/rules/group.ts';
import type { RuleGroup } from '#lib/alerting/rules/rule.ts';
import { DEFAULT_EXPOSITION } from '#lib/metrics/exposition/settings.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';
import type { ScrapeAppender } from '#lib/metrics/tsdb/appender.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { CANARY_STAGES } from '#lib/model/alerts/canary.ts';
import type { CanaryStage, CanaryStatus } from '#lib/model/alerts/canary.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { RARE_TASK, taskFailed } from '#lib/runtime/task-failures.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

import { serveCanary } from './canary-server.ts';

/**
 * A value that travels from scrape to delivery every minute. The loops that carry the data and alerts of users also
 * carry it, so it stops where they do. It has its own rule, route and receiver, which nothing else sees or mutes.
 */
export interface Canary {
  /** Starts its server, which runs until the signal aborts. A failure is logged, and the canary is stuck. */
  start(signal: AbortSignal): Promise<void>;
  /** Its target for the scrape loop; none before the start. */
  targets(): readonly ScrapeTarget[];
  /** The appender for its target. It leaves out `up` and the other series about the scrape. */
  appenderOf(appender: ScrapeAppender): ScrapeAppender;
  /** Evaluates its rule if a new value was scraped. Runs after each evaluation of the built-in rules. */
  evaluate(at: Ms, surroundings: Pick<GroupSurroundings, 'query' | 'templates'>): Task<void>;
  /** Routes its alert, if there is a new one, and stores the message. Called by the loop that routes all alerts. */
  route(log: StateLog): Promise<void>;
  /** Its receiver, for the outbox. */
  receiver(): Receiver;
  status(): CanaryStatus;
}

export interface CanaryOptions {
  readonly clock: Clock;
  readonly monitor: string;
  /** Writes all samples to disk. */
  readonly commitSamples: () => Promise<void>;
}

/** The ids of other receivers have a prefix. */
export const CANARY_RECEIVER = 'canary';

const METRIC = 'quorate_canary_timestamp_seconds';
const INTERVAL_MS = 60_000;
/** A stage may take 30 s longer than the last time. */
const STUCK_MS = 90_000;
const TIMEOUT_MS = 10_000;
const FIRST_SCRAPE_MS = 1000;

const RULES: RuleGroup = {
  ...builtinRules,
  rules: [
    {
      id: 'canary',
      group: builtinRules.name,
      source: 'builtin',
      file: null,
      version: 1,
      enabled: true,
      kind: 'alert',
      name: 'Canary',
      expr: METRIC,
      forMs: 0,
      keepFiringForMs: 0,
      labels: {},
      annotations: { value: '{{ printf "%.0f" $value }}' },
    },
  ],
};

const ROUTE: Route = {
  receiver: CANARY_RECEIVER,
  matchers: [],
  groupBy: [],
  groupWaitMs: 0,
  groupIntervalMs: INTERVAL_MS,
  repeatIntervalMs: INTERVAL_MS,
  continue: false,
  routes: [],
};

const targetOf = (url: string, monitor: string, firstAt: Ms): ScrapeTarget => ({
  job: 'canary',
  url,
  labels: { monitor },
  discoveredLabels: {},
  intervalMs: INTERVAL_MS,
  timeoutMs: TIMEOUT_MS,
  honorLabels: false,
  honorTimestamps: false,
  failureLog: null,
  compression: false,
  exposition: DEFAULT_EXPOSITION,
  access: OPEN_ACCESS,
  limits: { bodyBytes: 1024, samples: 0, labels: 0, labelName: 0, labelValue: 0 },
  metricRelabel: [],
  refusal: null,
  internal: { offsetMs: firstAt % INTERVAL_MS },
});

const receiverOf = (url: string): Receiver => ({
  id: CANARY_RECEIVER,
  name: CANARY_RECEIVER,
  integrations: [
    {
      kind: 'webhook',
      settings: { url },
      sendResolved: false,
      maxAlerts: 0,
      authorization: null,
      timeoutMs: TIMEOUT_MS,
    },
  ],
});

/** Creates the canary of a monitor. It is never stuck before its start. */
export const createCanary = ({ clock, monitor, commitSamples }: CanaryOptions): Canary => {
  /** When each stage was last passed; monotonic. */
  const passed = new Map<CanaryStage, Ms>();
  const pass = (stage: CanaryStage): void => void passed.set(stage, clock.mono());
  let target: ScrapeTarget | null = null;
  /** The value of the last scrape. */
  let value = 0;
  let isScraped = false;
  let alert: RoutedAlert | null = null;
  let deliveredAt: Ms | null = null;
  const receiver = (): Receiver => receiverOf(target?.url ?? '');

  const metrics = (): string => {
    value = Math.floor(clock.wall() / 1000);
    return `${METRIC} ${value}\n`;
  };
  const onDelivery = (received: number): void => {
    if (received !== value) return; // from before a restart, or too late
    pass('delivery');
    deliveredAt = clock.wall();
  };

  return {
    start: async (signal) => {
      CANARY_STAGES.forEach(pass);
      try {
        const url = await serveCanary({ metrics, onDelivery }, signal);
        target = targetOf(url, monitor, clock.wall() + FIRST_SCRAPE_MS);
      } catch (cause) {
        if (!signal.aborted) taskFailed('starting the canary on 127.0.0.1', cause, RARE_TASK);
      }
    },
    targets: () => (target === null ? [] : [target]),
    appenderOf: (appender) => ({
      ...appender,
      series: (labels, isReport) => (isReport === true ? 0 : appender.series(labels)),
      report: () => undefined,
      commit: (at, scrape) => {
        appender.commit(at, scrape);
        if (scrape === null) return;
        pass('scrape');
        isScraped = true;
        commitSamples().then(
          () => pass('store'),
          () => undefined, // it is stuck there
        );
      },
    }),
    *evaluate(at, surroundings) {
      if (!isScraped) return;
      const around = { ...surroundings, write: () => undefined, mono: () => clock.mono() };
      const { transitions } = yield* evaluateGroup(RULES, at, new Map(), around);
      const fired = transitions.find((each) => each.to === 'firing' && each.alert.value === value)?.alert;
      if (fired === undefined) return;
      pass('rule');
      isScraped = false;
      alert = { ...fired, startsAt: at, endsAt: null, changedAt: at, generatorUrl: '' };
    },
    route: async (log) => {
      if (alert === null) return;
      const at = Math.max(clock.wall(), alert.startsAt);
      const receivers = new Map([[CANARY_RECEIVER, receiver()]]);
      const { notifications } = createDispatcher([ROUTE], receivers, [], [alert], at).flush(at);
      alert = null;
      const outbox = notifications.flatMap((each) => outboxRow(each, { receivers, externalUrl: '' }));
      if (outbox.length === 0) return;
      pass('route');
      await log
        .apply(() => ({ change: { outbox }, result: undefined }))
        .then(
          () => pass('outbox'),
          () => undefined, // it is stuck there
        );
    },
    receiver,
    status: () => {
      const now = clock.mono();
      const late = CANARY_STAGES.filter((stage) => now - (passed.get(stage) ?? now) > STUCK_MS);
      // Alerts go on without the disk, so it must not hide a stage that stops them.
      const stuck = late.find((stage) => stage !== 'store') ?? late[0] ?? null;
      return { at: clock.wall(), deliveredAt, stuck };
    },
  };
};
