import type { EventDraft, JsonObject, NewEvent } from '#lib/model/event.ts';
import { apply, liveProjection, reduceAll } from '#lib/events/reduce.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Text } from '#lib/model/text.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Effects, Failure, ProbeRequest } from './machine.ts';
import type { Rejected } from './nodes/pushes.ts';

type Kind = EventDraft['kind'];
type Severity = EventDraft['severity'];

interface Draft extends Effects {
  readonly events: NewEvent[];
  readonly series: SeriesBatch[];
  readonly requests: ProbeRequest[];
  probes: readonly ProbeSpec[] | null;
  readonly listed: Effects['listed'][number][];
  hasLearned?: true;
  rejected: readonly Rejected[];
  readonly failures: Failure[];
}

/** Collects the effects of the current step, and maintains the projection of all events so far. */
export interface Output {
  begin(at: Instant): void;
  /** The effects of the step so far; parts add to them. */
  effects(): Draft;
  end(): Effects;
  projection(): Projection;
  /** Continues from a projection rebuilt from the event log, and applies the events emitted in the meantime. */
  restore(projection: Projection): void;
  /**
   * Timestamp of the next event or series. It is later than every snapshot already served, so that a query for the
   * time of a snapshot returns that same snapshot.
   */
  instant(): Ms;
  /** When the current step began. */
  now(): Instant;
  /** Timestamp of a snapshot served now: not earlier than the last event. */
  snapshotInstant(wall: Ms): Ms;
  snapshotTaken(): void;
  emit(drafts: readonly EventDraft[], actor?: string | null): void;
  emitMonitor(kind: Kind, severity: Severity, title: Text, detail?: JsonObject): void;
  emitNode(kind: Kind, severity: Severity, node: NodeId, title: Text, detail: JsonObject): void;
  addSeries(batch: SeriesBatch): void;
  /** Requests an extra probe, immediately or after a delay. */
  request(key: string, afterMs?: Ms, fresh?: boolean): void;
  /** Requests a probe although the gate has held its last request back. */
  endWait(key: string): void;
}

/** Shared by all steps without effects, which are most. */
const NOTHING: Effects = {
  events: [],
  series: [],
  requests: [],
  probes: null,
  listed: [],
  rejected: [],
  failures: [],
};

/** @param boot unique per start, so that event keys are never reused */
export const createOutput = (monitor: string, boot: string): Output => {
  let projection = liveProjection();
  /** Events emitted before the restored projection arrived. */
  let early: NewEvent[] | null = [];
  let emitted = 0;
  let now: Instant = { wall: 0, mono: 0 };
  let lastEventAt = 0;
  let lastSnapshotAt = 0;
  let draft: Draft | null = null;
  const effects = (): Draft =>
    (draft ??= {
      events: [],
      series: [],
      requests: [],
      probes: null,
      listed: [],
      rejected: [],
      failures: [],
    });

  const instant = (): Ms => {
    lastEventAt = Math.max(now.wall, lastEventAt, lastSnapshotAt + 1);
    return lastEventAt;
  };
  const snapshotInstant = (wall: Ms): Ms => Math.max(lastSnapshotAt, wall, lastEventAt);
  const emit: Output['emit'] = (drafts, actor = null) => {
    for (const each of drafts) {
      emitted += 1;
      const event: NewEvent = { ...each, key: `${boot}-${emitted}`, at: instant(), monitor, actor };
      apply(projection, event);
      early?.push(event);
      effects().events.push(event);
    }
  };
  return {
    begin: (at) => {
      now = at;
    },
    effects,
    end: () => {
      const given = draft ?? NOTHING;
      draft = null;
      return given;
    },
    projection: () => projection,
    restore: (rebuilt) => {
      projection = reduceAll(early ?? [], rebuilt);
      early = null;
    },
    instant,
    now: () => now,
    snapshotInstant,
    snapshotTaken: () => {
      lastSnapshotAt = snapshotInstant(now.wall);
    },
    emit,
    emitMonitor: (kind, severity, title, detail = {}) =>
      emit([{ kind, severity, cluster: null, node: null, title, detail: { ...title.params, ...detail } }]),
    emitNode: (kind, severity, node, title, detail) =>
      emit([{ kind, severity, cluster: null, node, title, detail: { ...title.params, ...detail } }]),
    addSeries: (batch) => void effects().series.push(batch),
    endWait: (key) => void effects().requests.push({ key, afterMs: 0, fresh: false, endsWait: true }),
    request: (key, afterMs = 0, fresh = false) => void effects().requests.push({ key, afterMs, fresh }),
  };
};
