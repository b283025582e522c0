import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { FAILING_SHARE } from '#lib/model/service.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { bucketQuantile } from '#lib/query/promql/bucket.ts';

import { MESHES } from './meshes.ts';
import type { Mesh } from './meshes.ts';
import type { Growth, Sources } from './sources.ts';
import { workloadId } from './workloads.ts';
import type { Pod, WorkloadName } from './workloads.ts';

/** One end of a call. */
export interface CallEnd {
  /** The id of a workload. Empty: unknown, such as a client without a proxy. */
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
}

/** The requests from one workload to another in the last five minutes. */
export interface Call {
  readonly from: CallEnd;
  readonly to: CallEnd;
  /** 0: no requests. Null: unknown, because the last scrape of the proxies failed. */
  readonly requestsPerSecond: number | null;
  /** The share of responses that are server errors, 0–1. Null: unknown, or there were no responses. */
  readonly errorShare: number | null;
  /** The same share among the latest responses. */
  readonly currentErrorShare: number | null;
  /** Whether the latest requests fail, or get no response at all, and there are enough of them to tell. */
  readonly isFailing: boolean;
  /** Whether requests failed in the five minutes as a whole, however few there were. */
  readonly hasFailed: boolean;
  /** The requests that the state rests on, and their period. Null: unknown. */
  readonly counted: (Outcomes & { readonly spanMs: Ms; readonly until: Ms }) | null;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  /** Its numbers count new TCP connections instead of requests. */
  readonly isTcp: boolean;
  /** Whether the server has lately sent data over TCP connections, which may be old ones. */
  readonly isTransferring: boolean;
  /** Of the five minutes, and of the latest requests. */
  readonly outcomes: { readonly all: Outcomes; readonly recent: Outcomes };
  /** Requests by the upper bound of their duration in milliseconds, once durations are read. */
  readonly buckets?: ReadonlyMap<number, number>;
  readonly isOfSample: boolean;
}

/** The requests whose result is known. */
export interface Outcomes {
  readonly total: number;
  readonly failed: number;
}

const WINDOW_MS = 5 * 60_000;
/** How long calls are remembered whose proxies can't be scraped. */
const MEMORY_MS = 60 * 60_000;

/** So few requests without a response may still be under way. */
const MAX_IN_FLIGHT = 2;

interface Counts {
  requests: number;
  responses: number;
  failures: number;
}
const NONE: Readonly<Counts> = { requests: 0, responses: 0, failures: 0 };

/** What is added up for one call. */
interface Sum extends Counts {
  readonly from: CallEnd;
  readonly to: CallEnd;
  readonly reporter: number;
  readonly recent: Counts;
  /** The longest time that one of its counters covers. */
  spanMs: number;
  recentMs: Ms;
  firstAt: Ms;
  lastAt: Ms;
  isTransferring: boolean;
  isOfSample: boolean;
}

const add = (sum: Sum, what: keyof Counts, { increase, recent }: Growth): void => {
  sum[what] += increase;
  sum.recent[what] += recent;
};

const addRequests = (sum: Sum, growth: Growth): void => {
  add(sum, 'requests', growth);
  sum.isOfSample =
    (sum.spanMs === 0 || sum.isOfSample) && growth.labels.service_namespace === SAMPLE_NAMESPACE;
  sum.spanMs = Math.max(sum.spanMs, growth.spanMs);
  sum.recentMs = Math.max(sum.recentMs, growth.recentMs);
  sum.firstAt = Math.min(sum.firstAt, growth.lastAt - growth.spanMs);
  sum.lastAt = Math.max(sum.lastAt, growth.lastAt);
};

const shareOf = ({ responses, failures }: Counts): number | null =>
  responses === 0 ? null : Math.min(1, failures / responses);

/** If none gets a response, all have failed. */
const outcomesOf = ({ requests, responses, failures }: Counts, inFlight: number): Outcomes =>
  responses === 0 && requests > inFlight
    ? { total: requests, failed: requests }
    : { total: responses, failed: Math.min(failures, responses) };

const fails = ({ total, failed }: Outcomes): boolean => failed / total >= FAILING_SHARE;

/** Fewer failures may be chance. */
export const MIN_FAILURES = 5;
/** Of a call with little traffic, so many are enough if they are most of its requests. */
const MIN_MAJORITY = 3;
/** Any number is enough if nothing has succeeded for so long. */
const WITHOUT_SUCCESS_MS = 3 * 60_000;

const clearlyFails = ({ total, failed }: Outcomes, spanMs: Ms): boolean =>
  fails({ total, failed }) &&
  (failed >= MIN_FAILURES ||
    (failed >= MIN_MAJORITY && failed > total / 2) ||
    (failed === total && spanMs >= WITHOUT_SUCCESS_MS));

const UNKNOWN: CallEnd = { id: '', name: '', namespace: '' };
const endOf = (name: WorkloadName | null): CallEnd =>
  name === null ? UNKNOWN : { id: workloadId(name), name: name.name, namespace: name.namespace };

/** Adds up the calls that one kind of proxy reports. */
const createSums = ({ endsOf, reporterOf }: Mesh, pods: ReadonlyMap<string, Pod>) => {
  const sums = new Map<string, Sum>();
  /** The workloads that have responded for a service. */
  const behind = new Map<string, Map<string, CallEnd>>();

  const learn = (labels: Labels): void => {
    const { to, service } = endsOf(labels);
    if (to === null || service === null) return;
    const id = workloadId(service);
    const known = behind.get(id) ?? new Map<string, CallEnd>();
    const end = endOf(to);
    behind.set(id, known.set(end.id, end));
  };
  /** Requests that reached no workload failed at the only one behind the service, or else at the service. */
  const unreached = (service: WorkloadName | null): CallEnd => {
    const end = endOf(service);
    const workloads = [...(behind.get(end.id)?.values() ?? [])];
    return workloads.length === 1 ? (workloads[0] ?? end) : end;
  };
  /** Null: a better reporter has counted the same requests. */
  const sumOf = (labels: Labels, reporter = reporterOf(labels)): Sum | null => {
    const { pod, from, to, service } = endsOf(labels);
    const cluster = labelOf(labels, 'cluster');
    const owner = pod === null ? undefined : pods.get(workloadId({ cluster, ...pod }))?.owner;
    const ends = { from: endOf(owner ?? from), to: to === null ? unreached(service) : endOf(to) };
    const key = `${ends.from.id}\u0000${ends.to.id}`;
    const known = sums.get(key);
    if (known !== undefined && known.reporter <= reporter) return known.reporter === reporter ? known : null;
    const sum = {
      ...ends,
      reporter,
      spanMs: 0,
      recentMs: 0,
      firstAt: Infinity,
      lastAt: -Infinity,
      isTransferring: false,
      isOfSample: false,
      ...NONE,
      recent: { ...NONE },
    };
    sums.set(key, sum);
    return sum;
  };
  return { sums, learn, sumOf };
};

/** Proxies that run side by side are scraped up to this far apart. */
const STAGGER_MS = 60_000;

/** The time in which the requests were counted. If pods were replaced, no single counter covers it. */
const countedMs = ({ spanMs, firstAt, lastAt }: Pick<Sum, 'spanMs' | 'firstAt' | 'lastAt'>): Ms =>
  lastAt - firstAt > spanMs + STAGGER_MS ? lastAt - firstAt : spanMs;

const callOf = (
  { from, to, reporter, recent, isTransferring, isOfSample, ...all }: Sum,
  mesh: Mesh,
): Call => {
  const hasResults = mesh.isFailure !== null;
  const outcomes = {
    all: outcomesOf(hasResults ? all : NONE, 0),
    recent: outcomesOf(hasResults ? recent : NONE, all.responses === 0 ? 0 : MAX_IN_FLIGHT),
  };
  const recentlyFails = clearlyFails(outcomes.recent, all.recentMs);
  const counted = recentlyFails
    ? { ...outcomes.recent, spanMs: all.recentMs }
    : { ...outcomes.all, spanMs: countedMs(all) };
  return {
    from,
    to,
    requestsPerSecond: Number.isFinite(reporter)
      ? // Requests that a proxy rejects itself are only counted as responses.
        (1000 * Math.max(all.requests, all.responses)) / Math.max(1, countedMs(all))
      : null,
    errorShare: shareOf(all),
    currentErrorShare: shareOf(recent),
    isFailing: fails(outcomes.recent) && clearlyFails(counted, counted.spanMs),
    counted: Number.isFinite(reporter) ? { ...counted, until: all.lastAt } : null,
    hasFailed: fails(outcomes.all),
    p50Ms: null,
    p99Ms: null,
    isTcp: mesh.metrics.bytes !== undefined,
    isTransferring,
    outcomes,
    isOfSample,
  };
};

/** Passes on each counter of a metric and its growth, as a cooperative task. */
function* each(series: Iterable<Growth | null>, visit: (growth: Growth) => void): Task<void> {
  for (const growth of series)
    if (growth === null) yield;
    else visit(growth);
}

/** The calls that are known, without their durations. */
export interface CallGraph {
  readonly calls: readonly Call[];
  /** Adds the durations of some calls. Reading those of all would take most of the time. */
  readonly withDurations: (calls: readonly Call[]) => Task<readonly Call[]>;
}

function* graphOf(
  mesh: Mesh,
  { current, failed }: Sources,
  pods: ReadonlyMap<string, Pod>,
  windowMs: Ms,
): Task<CallGraph> {
  const { metrics, isOwn, isFailure, otherFailures } = mesh;
  const { sums, learn, sumOf } = createSums(mesh, pods);
  // Until a working proxy reports the same call.
  if (failed !== null)
    yield* each(
      failed.growth(metrics.requests, isOwn, MEMORY_MS),
      ({ labels }) => void sumOf(labels, Number.POSITIVE_INFINITY),
    );
  const requests: Growth[] = [];
  yield* each(current.growth(metrics.requests, isOwn, windowMs), (growth) => {
    learn(growth.labels);
    requests.push(growth);
  });
  const addResponses = (growth: Growth): void => {
    const sum = sumOf(growth.labels);
    if (sum === null || isFailure === null) return;
    add(sum, 'responses', growth);
    if (isFailure(growth.labels)) add(sum, 'failures', growth);
  };
  for (const growth of requests) {
    const sum = sumOf(growth.labels);
    if (sum === null) continue;
    addRequests(sum, growth);
    if (metrics.responses === null) addResponses(growth);
  }
  if (metrics.failures !== undefined && requests.length > 0)
    yield* each(current.growth(metrics.failures, isOwn, windowMs), (growth) => {
      const sum = sumOf(growth.labels);
      if (sum !== null) add(sum, 'failures', growth);
    });
  if (otherFailures !== undefined)
    for (const name of otherFailures.metrics)
      yield* each(current.growth(name, otherFailures.isFailure, windowMs), (growth) => {
        const sum = sumOf(growth.labels);
        if (sum === null) return;
        add(sum, 'failures', growth);
        if (otherFailures.areCounted) return;
        addRequests(sum, growth);
        add(sum, 'responses', growth);
      });
  if (metrics.responses !== null && requests.length > 0)
    yield* each(current.growth(metrics.responses, isOwn, windowMs), addResponses);
  if (metrics.bytes !== undefined && requests.length > 0)
    yield* each(current.growth(metrics.bytes, isOwn, windowMs), ({ labels, recent }) => {
      const sum = sumOf(labels);
      if (sum !== null && recent > 0) sum.isTransferring = true;
    });
  // With a single scrape, it isn't known yet whether there are requests.
  const measured = [...sums.values()].filter(
    ({ reporter, spanMs }) => spanMs > 0 || !Number.isFinite(reporter),
  );
  const known = new Map(measured.map((sum) => [callOf(sum, mesh), sum]));
  return {
    calls: [...known.keys()],
    *withDurations(calls) {
      const wanted = new Map(
        calls.flatMap((call) => {
          const sum = known.get(call);
          return sum === undefined ? [] : [[sum, new Map<number, number>()] as const];
        }),
      );
      if (wanted.size === 0 || metrics.durations === null) return calls;
      const callers = new Set([...wanted.keys()].flatMap(({ from }) => from.name || ['', 'unknown']));
      const isWanted = (labels: Labels): boolean =>
        isOwn(labels) && (mesh.callerLabels?.some((name) => callers.has(labelOf(labels, name))) ?? true);
      yield* each(current.growth(metrics.durations, isWanted, windowMs), ({ labels, increase }) => {
        const sum = sumOf(labels);
        const buckets = sum === null ? undefined : wanted.get(sum);
        const bound = Number(labelOf(labels, 'le').replace('+Inf', 'Infinity')) * metrics.unitMs;
        buckets?.set(bound, (buckets.get(bound) ?? 0) + increase);
      });
      return calls.map((call) => {
        const sum = known.get(call);
        const buckets = sum === undefined ? undefined : wanted.get(sum);
        return buckets === undefined ? call : { ...call, buckets, ...quantilesOf(buckets) };
      });
    },
  };
}

/** Null without requests. @param counts cumulative, by their upper bound */
export const quantilesOf = (counts: ReadonlyMap<number, number>): Pick<Call, 'p50Ms' | 'p99Ms'> => {
  const buckets = [...counts].map(([bound, count]) => ({ bound, count }));
  const quantile = (q: number): number | null => {
    const { value } = bucketQuantile(q, buckets);
    return Number.isFinite(value) ? value : null;
  };
  return { p50Ms: quantile(0.5), p99Ms: quantile(0.99) };
};

/** One call for each pair. Connections also carry requests, so they count only alone, or if nothing else has failed. */
const onePerPair = (calls: readonly Call[]): Call[] =>
  [...Map.groupBy(calls, ({ from, to }) => `${from.id}\u0000${to.id}`).values()].flatMap(
    (same) =>
      same.find(({ isFailing }) => isFailing) ??
      same.find(({ hasFailed }) => hasFailed) ??
      same.find(({ isTcp }) => !isTcp) ??
      same.slice(0, 1),
  );

/** Which workloads call which others, from the metrics of all kinds of proxies. */
export function* readCalls(
  sources: Sources,
  pods: ReadonlyMap<string, Pod>,
  windowMs: Ms = WINDOW_MS,
): Task<CallGraph> {
  const graphs: CallGraph[] = [];
  for (const mesh of MESHES) graphs.push(yield* graphOf(mesh, sources, pods, windowMs));
  const [inTraces, ...ofProxies] = graphs.toReversed();
  const reported = ofProxies.toReversed().flatMap(({ calls }) => calls);
  const keyOf = ({ from, to }: Call): string => `${from.name}\u0000${to.name}`; // spans rarely name a namespace
  const known = new Set(reported.filter(({ isTcp }) => !isTcp).map(keyOf));
  const calls = [...reported, ...(inTraces?.calls ?? []).filter((call) => !known.has(keyOf(call)))];
  return {
    calls: onePerPair(calls.filter(({ from, to }) => from.id === '' || from.id !== to.id)),
    *withDurations(calls) {
      let known = calls;
      for (const { withDurations } of graphs) known = yield* withDurations(known);
      return known;
    },
  };
}
