import assert from 'node:assert/strict';

import type { Verdict } from '#bench/harness/cluster/write-judge.ts';
import { Alerts } from '#bench/simulations/world/alerts.ts';
import { ABSENT, startReplay } from '#lib/detection/service/testdata/replay.ts';
import type { Replay, Reply } from '#lib/detection/service/testdata/replay.ts';
import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import type { Summary } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';
import { ClientResultSchema } from '#lib/model/targets/client-check.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { ClientTarget, ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';

import { inspectionOf, requestOf } from './recording.ts';
import type { Recording, Response } from './recording.ts';

const SAMPLE_MS: Ms = 500;
/** If less was recorded before the fault, the last responses of that time fill the gap. */
const WARM_UP_MS: Ms = 10_000;
/** A check says how far it came just before its timeout. */
const SLOWEST_CHECK_MS: Ms = 2900;
/** A fault takes up to this long to inject. */
const INJECTED_MS: Ms = 1000;

/** The response that was sent nearest in time. Before the fault, it is one that arrived before it, and the same afterwards. */
const nearest = (responses: readonly Response[], tMs: Ms): Response | undefined => {
  const sameSide = responses.filter(({ sentAt, afterMs }) => sentAt + afterMs < 0 === tMs < 0);
  // The first response may be from before the recorder knew the leader.
  if (tMs < 0 && sameSide.length > 0 && sameSide.every(({ sentAt }) => sentAt > tMs)) return sameSide.at(-1);
  const distance = ({ sentAt, afterMs }: Response): Ms => Math.max(0, sentAt - tMs, tMs - sentAt - afterMs);
  return (sameSide.length > 0 ? sameSide : responses).reduce<Response | undefined>(
    (best, each) => (best === undefined || distance(each) < distance(best) ? each : best),
    undefined,
  );
};

const replyOf = (found: Response | undefined): Reply =>
  found === undefined
    ? ABSENT
    : { ...found, error: found.error ?? '', ...(found.outcome === 'timeout' && { afterMs: Infinity }) };

export interface Replayed extends Verdict {
  readonly summary: Summary;
  /** The names of the critical alerts that fire, without those of single systems. */
  readonly critical: readonly string[];
}

/** The same recording for a Quorate with default settings. */
export const withoutWriteCheck = (recording: Recording): Recording => ({
  ...recording,
  config: JSON.parse(
    JSON.stringify(recording.config, (key, value: unknown) => (key === 'write_check' ? undefined : value)),
  ),
});

/** Shows today's Quorate the responses of a recording, on a simulated clock. @returns its verdicts */
export const replay = ({ config, responses, resets, endMs, logs = [] }: Recording): Replayed[] => {
  // Seeds would be asked over the real network.
  assert.doesNotMatch(JSON.stringify(config), /"seeds"/);
  const byRequest = Map.groupBy(responses, ({ request }) => request);
  // Any broker of Kafka answers for the whole cluster, whichever member the request is made for.
  const recordedFor = (target: ProbeTarget): readonly Response[] =>
    target.kind === 'wire' && target.protocol === 'kafka' && target.request !== 'member'
      ? responses.filter(({ request }) => request.endsWith(` ${target.request}`))
      : (byRequest.get(requestOf(target)) ?? []);
  const respond = (target: ProbeTarget, tMs: Ms): Reply => replyOf(nearest(recordedFor(target), tMs));
  // The recorder has looked at a slightly different time, so its answers come in their order.
  const answer: Replay['answer'] = ({ reads }, target) =>
    replyOf(byRequest.get(inspectionOf(reads, target))?.shift());
  const isSilent = (place: string): boolean => {
    const later = responses.filter(
      ({ request, sentAt }) => sentAt >= INJECTED_MS && request.startsWith(place),
    );
    return (
      later.some(({ accepted }) => accepted === true) && later.every(({ outcome }) => outcome === 'timeout')
    );
  };
  const serve = (target: ClientTarget, tMs: Ms): ClientResult => {
    const results = byRequest.get(requestOf(target))?.filter(({ body }) => body !== null) ?? [];
    // The gate held back each check of a member that answered nothing after the fault, so its last result is from before.
    if (tMs >= 0 && target.write === null && isSilent(`${target.host}:${target.port} `))
      return { outcome: 'unreachable', did: 'connect', error: 'no answer in time' };
    const found = nearest(results, tMs);
    if (found === undefined) return { outcome: 'denied', did: 'connect', error: 'it wasn’t recorded' };
    const result = ClientResultSchema.parse(JSON.parse(found.body ?? ''));
    return { durationMs: Math.min(found.afterMs, SLOWEST_CHECK_MS), ...result };
  };
  const fromMs =
    Math.ceil(Math.min(-WARM_UP_MS, ...responses.map(({ sentAt }) => sentAt)) / SAMPLE_MS) * SAMPLE_MS;
  // Older lines are those of earlier faults. A monitor would know that, and a replay has only this one.
  const logOf: Replay['logOf'] = (address, tMs) =>
    logs.filter(({ host, at }) => host === address.split(':')[0] && at >= fromMs && at <= tMs);
  const alerts = new Alerts();
  const { watch, clock, tMs, step, stop } = startReplay(
    { config: JSON.stringify(config), respond, serve, answer, logOf, killed: resets },
    (_events, series) => alerts.write(series),
    { fromMs },
  );
  const verdicts: Replayed[] = [];
  try {
    while (tMs() < endMs) {
      step();
      const status =
        tMs() % SAMPLE_MS === 0 ? watch.services.detection.changesSince(0).clusters[0]?.status : undefined;
      if (status === undefined) continue;
      const { level, sentence, findings = [], quorum } = status;
      const margin = quorum?.margin.pessimistic ?? null;
      const { clusters, nodes } = watch.state.projection();
      const summary = clusterSummary(clusters.get(status.id) ?? status, (id) => nodes.get(id));
      alerts.evaluate(clock.wall(), { clusters, nodes });
      verdicts.push({
        at: tMs(),
        level,
        sentence: renderText(sentence, 'en'),
        why: '',
        findings,
        margin,
        summary,
        critical: alerts.firing().flatMap(({ rule, isCritical }) => (isCritical ? rule : [])),
      });
    }
  } finally {
    stop();
  }
  return verdicts;
};
