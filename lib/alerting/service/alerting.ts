import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { builtinGroups, builtinRules } from '#lib/alerting/rules/builtin-rules.ts';
import type { Alert, Rule } from '#lib/alerting/rules/rule.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { HistoryReads } from '#lib/events/service/history.ts';
import { loadLanguage } from '#lib/messages/for-notifications.ts';
import type { SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import { BASE_PATH } from '#lib/model/base-path.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Naming } from '#lib/model/titles.ts';
import type { Queryable } from '#lib/query/promql/value.ts';
import type { QueryRunner } from '#lib/query/service/query-runner.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { guarded } from '#lib/runtime/services.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { StateChange, StateReader } from '#lib/storage/state/state-store.ts';
import type { RemoteRuleQueries } from '#lib/query/remote-store/service/rule-queries.ts';
import { RARE_TASK, reportFailureOf } from '#lib/runtime/task-failures.ts';

import type { AlertsConfig } from '../config/config.ts';
import { RESOLVE_TIMEOUT_MS } from '../config/notify-keys.ts';
import type { Duty } from '../duty.ts';
import { incidentOfAlert } from '../incident-of-alert.ts';
import type { Known } from '../notice/topic.ts';
import { createAlertmanagers } from '../notify/service/alertmanagers.ts';
import { createExplanations } from '../notify/service/explanations.ts';
import type { ExplanationsService } from '../notify/service/explanations.ts';
import type { NotificationSender } from '../notify/service/notification-sender.ts';
import { Notifications } from '../notify/service/notifications.ts';
import type { Routing } from '../notify/service/outbox-row.ts';
import type { ResponseLinks } from '../notify/service/response-links.ts';
import { createObjectives } from '../objectives/service/objectives.ts';
import type { ObjectivesService } from '../objectives/service/objectives.ts';
import type { PushKeys } from '../receivers/service/push-keys.ts';
import { createReceiverService } from '../receivers/service/receiver-service.ts';
import { createRemovalOutlook } from '../receivers/service/removal-outlook.ts';
import type { RemovalOutlookService } from '../receivers/service/removal-outlook.ts';
import { createRotations } from '../receivers/service/rotations.ts';
import type { RotationsService } from '../receivers/service/rotations.ts';
import { createRoutes } from '../receivers/service/routes.ts';
import type { RoutesService } from '../receivers/service/routes.ts';
import { variantsOf } from '../rules/overrides/variants.ts';
import type { EnrichOptions } from '../rules/enrich.ts';
import { repeatsOf } from '../rules/repeats.ts';
import { createExpressions } from '../rules/service/expressions.ts';
import type { GroupSurroundings, RuleState } from '../rules/group.ts';
import { followSystems, monitoredSystems } from '../rules/service/monitored-systems.ts';
import { preview, remotePreview } from '../rules/service/preview.ts';
import { createRuleEdits } from '../rules/service/rule-edits.ts';
import { enrichInEnglish } from '../rules/service/rule-enrichment.ts';
import { RuleFiles } from '../rules/service/rule-files.ts';
import { RuleManager } from '../rules/service/rule-manager.ts';
import type { RuleManagerOptions } from '../rules/service/rule-manager.ts';
import { createRulesService } from '../rules/service/rules-service.ts';
import { createRuleSandbox } from '../rules/service/sandbox.ts';
import { createTransitionStore } from '../rules/service/transition-store.ts';
import type { Canary } from '../self/service/canary.ts';
import { createHeartbeat } from '../self/service/heartbeat.ts';
import { handledUntil } from '../silences/followers.ts';
import { createAcknowledgements } from '../silences/service/acknowledgements.ts';
import type { AcknowledgementsService } from '../silences/service/acknowledgements.ts';
import { Silences } from '../silences/service/silences.ts';
import type { SilencesService } from '../silences/service/silences.ts';
import { createWatchdogs } from '../watchdogs/service/watchdogs.ts';
import type { WatchdogsService } from '../watchdogs/service/watchdogs.ts';
import { createAlertsService } from './alerts-service.ts';
import { createExternalAlerts, isExternal } from './external-alerts.ts';
import type { ExternalAlerts } from './external-alerts.ts';
import { createReplicaAlerting } from './replica-alerting.ts';
import type { ReplicaAlerting } from './replica-alerting.ts';
import { createRepositories } from './repositories.ts';
import type { Repositories } from './repositories.ts';
import type { AlertsService, ReceiversService, RulesService } from './services.ts';

/** Rules, alerts, receivers and notifications: everything between the samples and the receivers. */
export interface Alerting {
  readonly rules: RulesService & ObjectivesService;
  readonly alerts: AlertsService & SilencesService & AcknowledgementsService & ExplanationsService;
  readonly receivers: ReceiversService & RotationsService & RoutesService & RemovalOutlookService;
  readonly watchdogs: WatchdogsService;
  readonly replica: ReplicaAlerting;
  readonly silences: Silences;
  /** Called when the series of a node or cluster show a new state. */
  stateChanged(): void;
  /** Called when a change is stored, or in effect without being stored yet: memory follows it. */
  accepted(change: StateChange): void;
  /** Called when the store refused a change: memory returns to what is stored. */
  refused(change: StateChange): Promise<void>;
  /**
   * Continues from the stored state.
   * @param downMs how long no rules were evaluated; negative: the clock was set back
   * @param isFromBackup whether the data was just restored from a backup
   */
  restore(reader: StateReader, downMs: Ms, isFromBackup?: boolean): Promise<void>;
  /** Never rejects: a failure is reported as that of a task. */
  configure(config: AlertsConfig): Promise<void>;
  /** Waits until the rule files of the last configuration are read. @returns why some are rejected */
  rejectedRuleFiles(): Promise<string[]>;
  /** @param ready resolves when the samples that the first evaluations need are available */
  run(ready: Promise<void>, signal: AbortSignal): Promise<void>;
}

export interface AlertingOptions {
  readonly clock: Clock;
  readonly random: () => number;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly links: ResponseLinks;
  readonly pushKeys: PushKeys;
  readonly canary: Canary;
  readonly connector: Connector;
  readonly queryable: Queryable;
  readonly remote: () => RemoteRuleQueries;
  readonly select: SelectSeries;
  readonly scheduler: Scheduler;
  readonly runner: QueryRunner;
  readonly history: () => HistoryReads;
  readonly projection: () => Projection;
  readonly naming: () => Naming;
  readonly riskOf?: EnrichOptions['riskOf'];
  readonly limitEvidence?: GroupSurroundings['limitEvidence'];
  /** For what rules record. */
  readonly appender: Appender;
  /** For the series that built-in rules read, which recording rules must not crowd out. */
  readonly ownAppender: Appender;
  /** Absent: there are no other replicas. */
  readonly duty?: Duty | undefined;
  /** Whether requests from other machines could arrive since the last call. */
  readonly isListening: () => boolean;
  /** The URL of this monitor, unless the configuration sets another one. */
  readonly ownUrl: string;
  readonly config: AlertsConfig;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

/** Longer than other requests may take: a preview can read a week of samples of thousands of series. */
const PREVIEW_MS = 30_000;
/** How long startup waits for rule files. */
const FILES_MS = 3000;

/** The parts of a configuration that affect routing. */
const routed = ({ notify, externalLabels, self }: AlertsConfig): unknown => [
  notify,
  externalLabels,
  self.externalUrl,
];

/** Whether an evaluation since the start has had the samples of an alert. */
const isEvaluated = ({ health, alerts }: RuleState, alertId: string): boolean =>
  health === 'ok' && alerts.get(alertId)?.held?.by !== 'no-data';

/** Where alerts come from: our own rules, and other programs. Both store their transitions in the same way. */
const createSources = (
  { clock, log, scheduler, appender, projection, canary, duty, pause, limitEvidence }: AlertingOptions,
  {
    config,
    ...parts
  }: Pick<
    RuleManagerOptions,
    | 'notifications'
    | 'suppressionOf'
    | 'isPlanned'
    | 'termsOf'
    | 'parts'
    | 'query'
    | 'queryLogFile'
    | 'templates'
    | 'enrich'
  > & { readonly config: () => AlertsConfig },
): { readonly external: ExternalAlerts; readonly manager: RuleManager } => {
  const options = {
    ...parts,
    log,
    incidentOf: (alert: Alert) => incidentOfAlert(projection(), alert),
  };
  const manager = new RuleManager({
    ...options,
    clock,
    scheduler,
    duty,
    variantsOf: (rule) => variantsOf(rule, projection),
    repeatsOf: (rule) => repeatsOf(rule, projection),
    monitored: projection,
    limitEvidence,
    write: (values, stale, at) => appender.append({ at, values, stale }),
    afterEvaluation: ({ source, name }, at) =>
      source === 'builtin' && name === builtinRules.name
        ? canary.evaluate(at, { query: parts.query, templates: parts.templates() })
        : null,
    pause,
  });
  return {
    external: createExternalAlerts({
      clock,
      store: createTransitionStore(options),
      resolveTimeoutMs: () => config().notify?.resolveTimeoutMs ?? RESOLVE_TIMEOUT_MS,
      pause,
    }),
    manager,
  };
};

/** What users read and change of rules and objectives. */
const createRuleServices = (
  options: AlertingOptions,
  {
    config,
    repositories,
    manager,
    files,
    receiverNames,
    example,
  }: {
    readonly config: () => AlertsConfig;
    readonly repositories: Repositories;
    readonly manager: RuleManager;
    readonly files: RuleFiles;
    readonly receiverNames: () => ReadonlySet<string>;
    readonly example: ReturnType<typeof createExpressions>['example'];
  },
) => {
  const { clock, log, queryable, runner } = options;
  const { rules, groups, objectives: versions } = repositories;
  const editRules = createRuleEdits({ log, manager, rules, groups });
  const objectives = createObjectives({ ...options, config, versions, onChange: () => manager.regroup() });
  const service = createRulesService({
    ...options,
    manager,
    rules,
    groups,
    receiverNames,
    problems: () => files.problems(),
    defaults: () => ({
      intervalMs: config().evaluationIntervalMs,
      queryOffsetMs: config().ruleQueryOffsetMs,
    }),
    edit: (edits, groupEdits = []) => editRules(edits, groupEdits),
    example: (asked, signal) =>
      runner.run({ timeoutMs: PREVIEW_MS, signal }, (bounds) => example(asked, clock.wall(), bounds)),
    preview: (query, signal) =>
      runner.run({ timeoutMs: PREVIEW_MS, signal }, (bounds) =>
        query.querySource === 'remote'
          ? remotePreview(query, options.remote(), clock, { ...bounds, signal })
          : preview(
              query,
              queryable,
              clock,
              bounds,
              query.tuned && variantsOf(query.tuned, options.projection),
            ),
      ),
  });
  return { service: { ...service, ...objectives.service }, followFile: objectives.followFile };
};

export const createAlerting = (options: AlertingOptions): Alerting => {
  const { log, queryable, projection } = options;
  const repositories = createRepositories();
  const { rules, groups } = repositories;
  let config = options.config;
  const isStandby = options.duty?.isStandby === true;
  let isRestored = false;
  const restored = Promise.withResolvers<void>();
  let configuring: Promise<void> = Promise.resolve();
  const stopping = new AbortController();
  const notApplied = reportFailureOf('applying the configuration of alerts', RARE_TASK, stopping.signal);

  const externalUrl = (): string =>
    (config.self.externalUrl ?? options.ownUrl + BASE_PATH).replace(/\/$/, '');
  const settings = { config: () => config, externalUrl };
  const named = () => ({
    naming: options.naming(),
    nodes: projection().nodes,
    clusters: projection().clusters,
  });
  const externalLabels = () => config.externalLabels;
  const expressions = createExpressions({ queryable, named, externalLabels, externalUrl });
  const { query, termsOf, templates } = expressions;
  const ruleOf = ({ id, labels }: Pick<Alert, 'id' | 'labels'>): Rule | null =>
    manager.variantOf(id.slice(0, id.lastIndexOf('/')), labels);
  const silences: Silences = new Silences({
    ...options,
    externalLabels,
    ruleOf,
    notifications: () => notifications,
  });
  const alertOf = (id: string): Alert | null => manager.alert(id) ?? external.alert(id);
  const known = (): Known => ({
    projection: projection(),
    naming: options.naming(),
    riskOf: options.riskOf,
    readingOf: (id) => alertOf(id)?.value,
  });
  const notifications = new Notifications({
    ...options,
    current: alertOf,
    ruleOf,
    known,
    silencedBy: silences.silencedBy.bind(silences),
    isMaintained: (...alert) => silences.withheldBy(...alert).length > 0,
    isSeenSince: (alert, at) =>
      isExternal(alert)
        ? (external.leaseOf(alert.id)?.updatedAt ?? 0) >= at
        : isEvaluated(manager.stateOf(alert.ruleId), alert.id),
    acknowledgedUntil: (id) => handledUntil(id, projection()),
  });
  const { external, manager } = createSources(options, {
    config: settings.config,
    notifications,
    suppressionOf: silences.suppressionOf.bind(silences),
    isPlanned: (alert) => silences.withheldBy(alert, options.clock.wall()).length > 0,
    termsOf,
    parts: () => ({
      builtin: builtinGroups(monitoredSystems(projection())),
      files: files.groups(),
      edited: rules.all(),
      settings: groups.all(),
      objectives: repositories.objectives.all(),
      overrides: config.ruleOverrides,
    }),
    query: (expr, at, group) =>
      group?.querySource === 'remote'
        ? options.remote().instant(expr, at, group.intervalMs)
        : query(expr, at),
    queryLogFile: () => settings.config().queryLogFile,
    templates,
    enrich: enrichInEnglish({ projection, externalUrl, naming: options.naming, riskOf: options.riskOf }),
  });

  const files = new RuleFiles({
    log,
    versions: repositories.ruleFiles,
    sandbox: createRuleSandbox(),
    onChange: () => manager.regroup(),
  });
  let firstRead: Promise<unknown> = Promise.resolve();
  const fileGroups = () => Promise.allSettled([firstRead]).then(() => files.groups());
  const ruleServices = createRuleServices(options, {
    ...settings,
    repositories,
    manager,
    files,
    example: expressions.example,
    receiverNames: () => new Set(receivers.service.list().map(({ draft }) => draft.name)),
  });
  const own = { ...options, ...settings, appender: options.ownAppender };
  const heartbeat = createHeartbeat(own);
  const watchdogs = createWatchdogs({ ...own, versions: repositories.watchdogs });
  const alertmanagers = createAlertmanagers({ ...options, ...settings, rules: manager });

  const edited = { ...options, ...settings, repositories, onChange: () => route() };
  const receivers = createReceiverService({ ...edited, notifications });
  const rotations = createRotations(edited);
  const currentRouting = (): Routing => ({
    ...receivers.routing(),
    inhibitRules: config.notify?.inhibitRules ?? [],
    rotations: rotations.routing(),
    externalUrl: externalUrl(),
    externalLabels: config.externalLabels,
  });
  const loadLanguages = (): Promise<unknown> =>
    Promise.all(Array.from(receivers.routing().receivers.values(), ({ lang }) => loadLanguage(lang))).catch(
      notApplied,
    );
  const route = (): void => {
    void loadLanguages();
    notifications.configure(currentRouting());
  };

  /** What is shown of alerts. */
  const shown = {
    ...options,
    alertOf,
    known,
    ruleOf,
    termsOf,
    leaseOf: external.leaseOf,
    notifications,
    routing: currentRouting,
    forwardsAlerts: () => config.alerting.alertmanagers.length > 0,
    silence: silences.silence.bind(silences),
    suppressionOf: silences.suppressionOf.bind(silences),
  };
  const { deliveriesOf, ...explanations } = createExplanations(shown);
  const whenRestored = <T extends object>(service: T): T =>
    guarded(service, () => {
      if (!isRestored) throw refusal('not-ready', 'the rules are still being read');
    });

  return {
    rules: whenRestored(ruleServices.service),
    alerts: whenRestored({
      ...createAlertsService({ ...shown, deliveriesOf }),
      ...explanations,
      post: external.post,
      ...silences.service,
      ...createAcknowledgements(shown),
    }),
    receivers: whenRestored({
      ...receivers.service,
      ...rotations.service,
      ...createRoutes(edited),
      ...createRemovalOutlook({ ...shown, ...edited, rotations: rotations.routing }),
    }),
    watchdogs: whenRestored(watchdogs.service),
    replica: whenRestored(
      createReplicaAlerting({ ...shown, repositories, manager, external, watchdogs, silences, fileGroups }),
    ),
    silences,
    stateChanged: () => manager.stateChanged(),
    accepted: (change) => {
      repositories.adopt(change);
      silences.adopt(change);
      notifications.accepted(change);
    },
    refused: (change) => notifications.refused(change),
    restore: async (reader, downMs, isFromBackup = false) => {
      await Promise.all([repositories.restore(reader), silences.restore(reader)]);
      if (!isStandby) await watchdogs.restore(reader, downMs);
      if (!isStandby && downMs < 0) await silences.setBack(-downMs);
      files.restore();
      const alerts = isStandby ? [] : await notifications.restore(reader, isFromBackup);
      await loadLanguages();
      route();
      external.restore(alerts.filter(isExternal));
      await manager.restore(
        alerts.filter((alert) => !isExternal(alert)),
        downMs,
      );
      // The last valid rules of each file are already in effect, so a slow file must not delay scrapes.
      firstRead = files.configure(config);
      await Promise.race([firstRead, delay(FILES_MS, undefined, { ref: false })]);
      await manager.regroup();
      void Promise.all([ruleServices.followFile(), receivers.followFile()]).catch(notApplied);
      if (!isStandby)
        void receivers
          .maskDeleted()
          .catch(reportFailureOf('erasing the secrets of a deleted receiver', RARE_TASK, stopping.signal));
      watchdogs.follow(); // the configuration may have changed meanwhile
      isRestored = true;
      restored.resolve();
    },
    configure: (next) => {
      const before = config;
      config = next;
      expressions.configure();
      if (!isRestored) return Promise.resolve();
      watchdogs.follow();
      // Routing every alert again can be slow, and adding or deleting a target doesn't change any route.
      if (!isDeepStrictEqual(routed(before), routed(next))) route();
      configuring = configuring
        .then(() => Promise.all([files.configure(next), ruleServices.followFile(), receivers.followFile()]))
        .then(() =>
          isDeepStrictEqual(before.ruleOverrides, next.ruleOverrides) ? undefined : manager.regroup(),
        )
        .catch(notApplied);
      return configuring;
    },
    rejectedRuleFiles: () =>
      restored.promise.then(() => files.configure(config)).then(() => files.rejections()),
    run: async (ready, signal) => {
      for (const stop of [() => stopping.abort(), () => files.stop()])
        signal.addEventListener('abort', stop, { once: true });
      const notifying = notifications.run(signal);
      await ready;
      const leading = isStandby ? [] : [external, silences, alertmanagers, heartbeat, watchdogs];
      await Promise.all([
        ...[manager, ...leading].map((part) => part.run(signal)),
        followSystems({ ...options, regroup: () => manager.regroup() }, signal),
      ]);
      await notifying;
    },
  };
};
