import { builtinGroups } from '#lib/alerting/rules/builtin-rules.ts';
import type { AlertStatus, IncidentStatus, ProjectionJson } from '#lib/events/projection.ts';
import type { Tomb } from '#lib/metrics/tsdb/tomb.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';
import type { SampleRun } from '#lib/model/sample-cluster.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';

/** How long after a stop its last events and samples may be written. */
const SETTLE_MS: Ms = 60_000;

/** The series that follow from probes. Those of an alert are written before its event, which a stop may prevent. */
const DERIVED: readonly (readonly Matcher[])[] = [
  [{ name: '__name__', op: '=~', value: 'quorate_.+' }],
  [
    { name: '__name__', op: '=~', value: 'ALERTS|ALERTS_FOR_STATE' },
    {
      name: 'alertname',
      op: '=~',
      value: builtinGroups(new Set())
        .flatMap(({ rules }) => rules.map(({ name }) => name))
        .join('|'),
    },
  ],
];

/** The time in which a name stood for one node or cluster. */
interface Life {
  readonly label: 'node' | 'cluster';
  readonly name: string;
  readonly from: Ms;
  /** Null while it is monitored. */
  removedAt: Ms | null;
  /** When the name was used again. */
  reusedAt: Ms;
}

export const equalTo = (labels: Labels): Matcher[] =>
  Object.entries(labels).map(([name, value]) => ({ name, op: '=', value }));

/**
 * Tells the sample's data from the user's, which may have the same names. A node or cluster is the sample's if it came
 * and went with one of its runs; a target if it had one of its addresses then.
 */
export class SampleOwnership {
  readonly #runs: readonly SampleRun[];
  readonly #lives: Life[] = [];

  /** @param before what was monitored before the first run */
  constructor(runs: readonly SampleRun[], before: Pick<ProjectionJson, 'nodes' | 'clusters'>) {
    this.#runs = runs;
    for (const { id } of before.nodes) this.#note('node', id, true, 0);
    for (const { id } of before.clusters) this.#note('cluster', id, true, 0);
  }

  /** Must get all events since the first run, in order, before anything is asked. */
  follow({ kind, node, cluster, detail, at }: NewEvent): void {
    if (node !== null && (kind === 'node.added' || kind === 'node.removed'))
      this.#note('node', node, kind === 'node.added', at);
    if (cluster !== null && typeof detail.status === 'object')
      this.#note('cluster', cluster, detail.status !== null, at);
  }

  /** The names that were in use during a run, but not by the sample alone. */
  shared(): string[] {
    const lives = this.#lives.filter(
      (life) =>
        this.#spanOf(life) === null &&
        this.#runs.some(({ from, to }) => life.from <= to && (life.removedAt ?? Infinity) >= from),
    );
    return [...new Set(lives.map(({ name }) => name))];
  }

  /** For events of nodes, clusters and scrapes. */
  hasEvent({ kind, node, cluster, detail, at }: NewEvent): boolean {
    if (kind.startsWith('fault.')) return true;
    if (kind === 'deploy' || /^(?:silence|target|rule)\./.test(kind)) return false;
    if (kind.startsWith('scrape.')) return this.#hasAddress(URL.parse(String(detail.url))?.host, at);
    return cluster === null || kind.startsWith('node.')
      ? this.#has('node', node, at)
      : this.#has('cluster', cluster, at);
  }

  hasAlert({ labels, since, expr = '', generatorUrl }: AlertStatus): boolean {
    if (generatorUrl !== undefined) return false;
    if (labels.service_namespace === SAMPLE_NAMESPACE) return true;
    if (labels.instance !== undefined) return this.#hasAddress(labels.instance, since);
    // In other metrics, `node` and `cluster` may mean anything.
    if (!expr.includes('quorate_')) return false;
    return labels.cluster === undefined
      ? this.#has('node', labels.node, since)
      : this.#has('cluster', labels.cluster, since);
  }

  /** Whether it is about nothing else. */
  hasIncident({ nodes, clusters, since }: Pick<IncidentStatus, 'nodes' | 'clusters' | 'since'>): boolean {
    return (
      nodes.length + clusters.length > 0 &&
      nodes.every((node) => this.#has('node', node, since)) &&
      clusters.every((cluster) => this.#has('cluster', cluster, since))
    );
  }

  /** A projection without the sample's nodes, clusters and alerts. */
  without(projection: ProjectionJson, at: Ms): ProjectionJson {
    return {
      ...projection,
      nodes: projection.nodes.filter(({ id }) => !this.#has('node', id, at)),
      clusters: projection.clusters.filter(({ id }) => !this.#has('cluster', id, at)),
      alerts: (projection.alerts ?? []).filter((alert) => !this.hasAlert(alert)),
    };
  }

  /** The series that were scraped, derived from probes, or counted from spans. They may end in the future. */
  series(): Tomb[] {
    const scraped = this.#runs.flatMap(({ from, to, addresses, clusters }) =>
      addresses.map((instance): Tomb => ({
        matchers: [...equalTo({ instance }), { name: 'job', op: '=~', value: clusters.join('|') }],
        from,
        to: to + SETTLE_MS,
      })),
    );
    const derived = this.#lives.flatMap((life): Tomb[] => {
      const span = this.#spanOf(life);
      const own = equalTo({ instance: '', cluster: '', [life.label]: life.name });
      return span === null ? [] : DERIVED.map((matchers) => ({ ...span, matchers: [...matchers, ...own] }));
    });
    return [
      ...scraped,
      ...derived,
      { matchers: equalTo({ service_namespace: SAMPLE_NAMESPACE }), from: 0, to: Infinity },
    ];
  }

  #note(label: Life['label'], name: string, isMonitored: boolean, at: Ms): void {
    if (!this.#runs.some((run) => run[`${label}s`].includes(name))) return;
    const last = this.#lives.findLast((life) => life.label === label && life.name === name);
    if (last?.removedAt === null) {
      if (!isMonitored) last.removedAt = at;
    } else if (isMonitored) {
      if (last !== undefined) last.reusedAt = at;
      this.#lives.push({ label, name, from: at, removedAt: null, reusedAt: Infinity });
    }
  }

  /** When the name was the sample's; null: this is the user's. */
  #spanOf({ label, name, from, removedAt, reusedAt }: Life): Pick<Tomb, 'from' | 'to'> | null {
    const run = this.#runs.find((each) => each.from <= from && from <= each.to);
    const isOver = this.#runs.some(
      ({ to }) => removedAt !== null && removedAt >= to && removedAt <= to + SETTLE_MS,
    );
    if (run === undefined || removedAt === null || !isOver) return null;
    const former = this.#lives.find(
      (life) => life.label === label && life.name === name && life.reusedAt === from,
    );
    return {
      from: Math.max(run.from, (former?.removedAt ?? 0) + 1),
      to: Math.min(removedAt + SETTLE_MS, reusedAt - 1),
    };
  }

  #has(label: Life['label'], name: string | null | undefined, at: Ms): boolean {
    return this.#lives.some((life) => {
      const span = life.label === label && life.name === name ? this.#spanOf(life) : null;
      return span !== null && span.from <= at && at <= span.to;
    });
  }

  #hasAddress(address: string | undefined, at: Ms): boolean {
    return this.#runs.some(
      ({ from, to, addresses }) => from <= at && at <= to + SETTLE_MS && addresses.includes(address ?? ''),
    );
  }
}
