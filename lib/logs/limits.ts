import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { PushLoss, PushLosses } from '#lib/model/push-loss.ts';
import type { Ms } from '#lib/model/time.ts';

import type { LogEntry, LogStream } from './log-stream.ts';

/** Loki's defaults (Loki documentation, "limits_config"). */
export const MAX = {
  line: 256 * 1024,
  labels: 15,
  labelName: 1024,
  labelValue: 2048,
  metadataBytes: 64 * 1024,
  metadata: 128,
  ageMs: 7 * 86_400_000,
  aheadMs: 600_000,
};

export interface Accepted {
  readonly streams: readonly LogStream[];
  readonly lines: number;
  readonly lost: PushLosses;
}

/** Where the name of a service may be, in Loki's order. */
const SERVICE_LABELS =
  'service_name service app application app_name name app_kubernetes_io_name container container_name k8s_container_name component workload job k8s_job_name'.split(
    ' ',
  );

/** Each stream has a `service_name`, by which tools list them. */
const withService = (labels: Labels): Labels => {
  const source = SERVICE_LABELS.find((name) => labelOf(labels, name) !== '');
  const service = source === undefined ? 'unknown_service' : labelOf(labels, source);
  return source === 'service_name' ? labels : { ...labels, service_name: service };
};

const streamProblem = (labels: Labels): PushLoss | null => {
  const all = Object.entries(labels);
  const isLong = all.some(([name, value]) => name.length > MAX.labelName || value.length > MAX.labelValue);
  return all.length > MAX.labels || isLong ? 'invalid' : null;
};

/** Why a line with this time in microseconds isn't stored; null: it is. */
export const timeProblem = (us: number, now: Ms): PushLoss | null => {
  if (us / 1000 < now - MAX.ageMs) return 'too-old';
  return us / 1000 > now + MAX.aheadMs ? 'in-future' : null;
};

const lineProblem = ({ line, metadata }: LogEntry): PushLoss | null => {
  const values = Object.entries(metadata);
  // The store joins the names by newlines, and uses the empty one itself.
  if (values.some(([name]) => name === '' || name.includes('\n'))) return 'invalid';
  const size = values.reduce((sum, [name, value]) => sum + name.length + value.length, 0);
  const isLong = line.length > MAX.line || values.length > MAX.metadata || size > MAX.metadataBytes;
  return isLong ? 'too-long' : null;
};

/** Leaves out what exceeds the limits. */
export const withinLimits = (streams: readonly LogStream[], now: Ms): Accepted => {
  const lost = new Map<PushLoss, number>();
  let lines = 0;
  const kept = streams.flatMap(({ labels, entries, unreadable = 0 }) => {
    if (unreadable > 0) lost.set('invalid', (lost.get('invalid') ?? 0) + unreadable);
    const problem = streamProblem(labels);
    const accepted = entries.filter((entry) => {
      const reason = problem ?? timeProblem(entry.us, now) ?? lineProblem(entry);
      if (reason !== null) lost.set(reason, (lost.get(reason) ?? 0) + 1);
      return reason === null;
    });
    lines += accepted.length;
    return accepted.length === 0 ? [] : [{ labels: withService(labels), entries: accepted }];
  });
  return { streams: kept, lines, lost: [...lost] };
};
