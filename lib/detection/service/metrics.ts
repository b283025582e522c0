import { Counter, Gauge, Registry } from 'prom-client';

import type { MonitorState } from '#lib/detection/state.ts';
import type { Outbox } from '#lib/events/service/outbox.ts';
import type { ProbeOutcome } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ProbeCounters } from './volleys.ts';

const RTT = 'quorate_probe_rtt_seconds';
const RTT_BOUNDS = [0.001, 0.005, 0.02, 0.1, 0.5, 1, 5, Number.POSITIVE_INFINITY];

/** The histogram of round trips. With that of prom-client, each observation takes as long as reading the response. */
const createRtts = () => {
  const counts = new Float64Array(RTT_BOUNDS.length);
  const total = { seconds: 0 }; // unlike a variable, a field is changed in place
  return {
    observe: (seconds: number): void => {
      const bucket = RTT_BOUNDS.findIndex((bound) => seconds <= bound);
      counts[bucket] = (counts[bucket] ?? 0) + 1;
      total.seconds += seconds;
    },
    text: (): string => {
      let count = 0;
      const buckets = RTT_BOUNDS.map((bound, i) => {
        count += counts[i] ?? 0;
        return `${RTT}_bucket{le="${Number.isFinite(bound) ? bound : '+Inf'}"} ${count}\n`;
      });
      const head = `# HELP ${RTT} Round trips of probes.\n# TYPE ${RTT} histogram\n`;
      return `${head}${buckets.join('')}${RTT}_sum ${total.seconds}\n${RTT}_count ${count}\n`;
    },
  };
};

/** Metrics of the thread `watch` itself. */
export const createWatchMetrics = () => {
  const registry = new Registry();
  const registers = [registry];
  const outcomes = new Counter({
    name: 'quorate_probes_total',
    help: 'Probes by outcome.',
    labelNames: ['outcome'],
    registers,
  });
  const rtts = createRtts();
  const gauge = (name: string, help: string) => new Gauge({ name, help, registers });
  const skipped = gauge(
    'quorate_probes_skipped',
    'Probes not sent, because the one before was still on its way or this monitor stalled.',
  );
  const late = gauge('quorate_probes_late', 'Probes begun more than 100 ms late.');
  const nodes = gauge('quorate_nodes', 'Monitored nodes.');
  const pending = gauge('quorate_outbox_events', 'Events that wait for the store.');
  const dropped = gauge('quorate_outbox_dropped', 'Events and batches lost to the bound of the outbox.');
  const stalled = gauge(
    'quorate_monitor_stall_seconds',
    'Seconds this monitor did not run when it should have.',
  );
  const evaluated = gauge('quorate_detector_evaluations', 'Node evaluations.');
  /** Successful probes since the last text. A counter with labels takes too long for each of thousands. */
  let succeeded = 0;
  return {
    probe: (outcome: ProbeOutcome, rttMs: Ms | null): void => {
      if (outcome === 'ok') succeeded += 1;
      else outcomes.inc({ outcome });
      if (rttMs !== null) rtts.observe(rttMs / 1000);
    },
    text: async (
      probes: Readonly<ProbeCounters>,
      waiting: ReturnType<Outbox['pending']>,
      state: MonitorState,
    ): Promise<string> => {
      if (succeeded > 0) outcomes.inc({ outcome: 'ok' }, succeeded);
      succeeded = 0;
      skipped.set(probes.skipped);
      late.set(probes.late);
      nodes.set(state.nodes.size);
      pending.set(waiting.events);
      dropped.set(waiting.dropped);
      stalled.set(state.stallSeconds());
      evaluated.set(state.evaluations());
      return `${await registry.metrics()}\n${rtts.text()}`;
    },
  };
};
