import { Random } from '#bench/harness/random.ts';
import type { Cause } from '#lib/diagnosis/inference/cause.ts';
import { diagnose } from '#lib/diagnosis/inference/diagnose.ts';
import type { Diagnosis, Ended } from '#lib/diagnosis/inference/diagnose.ts';

import { classOf, exactly } from './classes.ts';
import { createCluster, step } from './cluster.ts';
import { FAULTS } from './faults.ts';
import { monitorsOf, snapshotsOf, watch } from './monitor.ts';
import type { Offer } from './monitor.ts';
import { telemetryOf } from './telemetry.ts';

const WARM_UP_SECONDS = 20;
const EVALUATE_EVERY_SECONDS = 2;
const MIN_SECONDS = 12;
const UP_TO_SECONDS = 30;
const RECOVERY_SECONDS = 10;

/** A simulated cluster with its monitors and their diagnosis. */
const createRun = (seed: number, needs: readonly Offer[]) => {
  const random = new Random(seed);
  const cluster = createCluster(random);
  const monitors = monitorsOf(cluster, random, needs);
  const telemetry = telemetryOf(cluster, seed);
  let diagnosis: Diagnosis = [];
  const ended: Ended[] = [];
  /** The confirmed causes, most significant first. */
  const said = (): Cause[] => diagnosis.filter(({ isConfirmed }) => isConfirmed).map(({ cause }) => cause);
  return {
    random,
    cluster,
    monitors,
    ended,
    said,
    confidence: (): number | null => diagnosis.find(({ isConfirmed }) => isConfirmed)?.confidence ?? null,
    pass: (seconds: number, each: (second: number) => void = () => undefined): void => {
      for (let second = 1; second <= seconds; second++) {
        each(second);
        step(cluster);
        for (const monitor of monitors) watch(cluster, monitor);
        if (cluster.now < WARM_UP_SECONDS || cluster.now % EVALUATE_EVERY_SECONDS !== 0) continue;
        const next = diagnose(diagnosis, snapshotsOf(cluster, monitors, telemetry), cluster.now * 1000);
        diagnosis = next.diagnosis;
        ended.push(...next.ended);
      }
    },
  };
};

export interface Outcome {
  readonly fault: string;
  readonly seed: number;
  /** Null: the diagnosis has no name for it. */
  readonly truth: readonly Cause[] | null;
  /** Whether the machines have exporters. */
  readonly hasExporter: boolean;
  /** The causes reported at the end, most significant first. */
  readonly said: readonly Cause[];
  readonly isExact: boolean;
  /** Exact, except for causes that the monitors can't tell apart. */
  readonly isRightClass: boolean;
  /** Number of reported causes in excess of the true ones. */
  readonly extra: number;
  /** Time until the top causes were of the right class. Null if they never were, or nothing was broken. */
  readonly secondsToRight: number | null;
  /** Confidence in the top cause before any recovery. Null if none was reported. */
  readonly confidence: number | null;
}

/** Runs one fault in one cluster, from before the injection until some time after it. */
export const runCase = (fault: string, seed: number): Outcome => {
  const kind = FAULTS[fault];
  if (kind === undefined) throw new Error(`there is no fault ${fault}`);
  const { random, cluster, monitors, ended, said, confidence, pass } = createRun(seed, kind.needs ?? []);
  pass(WARM_UP_SECONDS);
  const { truth, act, heal } = kind.inject(cluster, monitors, random);
  const count = Math.max(1, truth?.length ?? 0);
  const isRight = (causes: readonly Cause[]): boolean =>
    truth !== null && classOf(causes.slice(0, count), monitors) === classOf(truth, monitors);
  let secondsToRight: number | null = null;
  pass((kind.takesSeconds ?? MIN_SECONDS) + random.below(UP_TO_SECONDS), (second) => {
    if (truth?.length !== 0 && secondsToRight === null && isRight(said())) secondsToRight = second - 1;
    act?.(second);
  });
  const sure = confidence();
  if (kind.isRecovered === true) {
    heal?.();
    pass(RECOVERY_SECONDS);
  }
  const last =
    kind.isRecovered === true ? ended.slice(-1).map(({ cause, corrected }) => corrected ?? cause) : said();
  return {
    fault,
    seed,
    truth,
    said: last,
    hasExporter: monitors.some(({ offers }) => offers.exporter),
    isExact: truth !== null && exactly(last.slice(0, count)) === exactly(truth),
    isRightClass: isRight(last),
    extra: Math.max(0, last.length - (truth?.length ?? 1)),
    secondsToRight,
    confidence: sure,
  };
};

/** Runs a cluster in which nothing breaks. @returns the causes reported nevertheless, and when */
export const runQuiet = (seed: number, seconds: number): { readonly at: number; readonly cause: Cause }[] => {
  const { cluster, said, pass } = createRun(seed, []);
  const found: { readonly at: number; readonly cause: Cause }[] = [];
  let before = '';
  pass(seconds, () => {
    const causes = said();
    const now = exactly(causes);
    if (now !== before) found.push(...causes.map((cause) => ({ at: cluster.now, cause })));
    before = now;
  });
  return found;
};
