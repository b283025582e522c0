import type { ShownHeartbeatTarget } from '#lib/detection/api/snapshot.ts';
import type { ShownMonitor } from '#lib/detection/api/state.ts';
import { iso, isoOrNull, textDto, textOrNull, visibleOrNull } from '#lib/http/dto.ts';
import { unreadIn } from '#lib/kubernetes/inventory.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { visible } from '#lib/messages/visible.ts';
import type { CanaryStatus } from '#lib/model/alerts/canary.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Trouble } from '#lib/model/trouble.ts';

import type { HeartbeatTargetsDto, StatusDto } from './schema.ts';
import type { StatusServices } from './services.ts';
import type { Health } from './snapshot.ts';

/** Converts the monitor's own status and its targets to the API's types, in the user's language. */

export const heartbeatTargetDto = (
  { last, held, ...target }: ShownHeartbeatTarget,
  state: NodeState,
): HeartbeatTargetsDto['targets'][number] => ({
  node: target.node,
  job: target.job,
  kind: target.kind,
  url: target.url,
  intervalMs: target.intervalMs,
  state,
  ...(held && { held: { ...held, since: iso(held.since), until: iso(held.until) } }),
  lastOutcome: last?.outcome ?? null,
  lastError: visibleOrNull(last?.error ?? null),
  lastAt: isoOrNull(last?.at ?? null),
  rttMs: last?.rttMs ?? null,
});

/** The monitor's self-monitoring status. */
const monitorDto = (
  { degraded, reasons, isolatedSince, stallSeconds }: ShownMonitor,
  troubles: readonly Trouble[],
  lang: Lang,
) => ({
  degraded: degraded || troubles.length > 0,
  reasons: [
    ...reasons,
    ...troubles.map(({ kind, subject }) => message(`trouble.${kind}`, { subject: visible(subject) })),
  ].map((reason) => textDto(reason, lang)),
  troubleCount: troubles.length,
  isolated:
    isolatedSince === null
      ? null
      : textDto(message('monitor.isolated', { sinceAt: iso(isolatedSince) }), lang),
  stallSeconds,
});

/** While thread `data` doesn't respond, its last status is kept. One that is older than this says nothing. */
const SILENT_MS = 30_000;

const canaryDto = ({ at, deliveredAt, stuck }: CanaryStatus, now: Ms): StatusDto['canary'] => ({
  deliveredAt: isoOrNull(deliveredAt),
  stuck: now - at > SILENT_MS ? 'thread' : stuck,
});

export const statusDto = (
  { at, isReady, monitor, data, troubles = [] }: Health,
  engine: Pick<
    StatusServices,
    'config' | 'threads' | 'demo' | 'isHub' | 'kubernetes' | 'monitorName' | 'naming' | 'version'
  >,
  lang: Lang,
): StatusDto => {
  const session = engine.kubernetes.session();
  const config = engine.config();
  return {
    at: iso(at),
    ready: isReady,
    waitingFor: data.waitingFor,
    threads: engine.threads(),
    config: {
      loadedAt: iso(config.loadedAt),
      error: textOrNull(monitor.configError, lang),
      file: config.file,
      warnings: [...config.warnings],
    },
    monitor: { name: engine.monitorName, ...monitorDto(monitor, troubles, lang) },
    scrapers: data.scrapers,
    canary: data.canary === null ? null : canaryDto(data.canary, at),
    disk: data.disk,
    troubles: troubles.map(({ id, kind, subject, reason, since, isDismissed }) => ({
      id,
      kind,
      subject: visible(subject),
      reason: visible(reason),
      since: iso(since),
      dismissed: isDismissed,
    })),
    recordedSince: data.recordedSince === null ? null : iso(data.recordedSince),
    retentionMs:
      config.retention.samplesMs === null
        ? null
        : Math.max(config.retention.samplesMs, ...config.retention.thinnedMs),
    metricStore: config.metricStore,
    demo: engine.demo.describe() !== null,
    // The Overview lists paused checks, which the page of the first start doesn't.
    configured: config.configured || Object.values(engine.naming().checks).some(({ node }) => node === null),
    isHub: engine.isHub(),
    kubernetes: session && { unread: unreadIn(session.inventory()) },
    embed: { allowedOrigins: [...config.allowedOrigins], externalUrl: config.externalUrl },
    version: engine.version,
  };
};
