import type { NodeId } from '#lib/model/clusters/node.ts';
import { quoted } from '#lib/model/clusters/symptom.ts';
import type { RequestOutcome, Symptom } from '#lib/model/clusters/symptom.ts';
import type { Ms } from '#lib/model/time.ts';

import { addressCalled, outcomeOf } from './call-outcome.ts';
import { isFailed } from './span.ts';
import type { Span } from './span.ts';

interface Call {
  readonly at: Ms;
  readonly outcome: RequestOutcome;
  readonly reason: string;
}

export interface NodesOfSpans {
  readonly nodeOf: (span: Span) => NodeId | null;
  /** The node that listens on exactly this address; null: another process, or unknown. */
  readonly nodeServing: (host: string, port: number | null) => NodeId | null;
  /** Whether a node is suspect or down. */
  readonly isAway: (node: NodeId) => boolean;
}

/** One failed request may be a coincidence. */
const IN_A_ROW = 3;
/** Older requests say nothing about the present. */
const RECENT_MS: Ms = 30_000;
const MAX_NODES = 5000;
const MAX_PASSED_ON = 20_000;

/** Follows how nodes respond to requests, by the spans of their callers and their own. */
export class RequestSymptoms {
  /** The last requests to a node, from whomever: if only some fail, the node may not be at fault. */
  readonly #calls = new Map<NodeId, readonly Call[]>();
  /** The nodes whose requests were last reported to fail. */
  readonly #failing = new Set<NodeId>();
  /**
   * Spans that only pass an error on, so that their service isn't at fault. The calls that failed end before them, and may
   * arrive earlier.
   */
  readonly #passedOn = new Set<string>();

  /**
   * @returns how the newest requests to a node ended, if several in a row ended the same way. That it responds is only
   * news if it is said not to.
   */
  add(spans: readonly Span[], nodes: NodesOfSpans, now: Ms): Symptom[] {
    const found = new Map<NodeId, Symptom>();
    for (const span of spans)
      if (span.kind !== 'server' && span.parentId !== null && isFailed(span))
        this.#passedOn.add(span.parentId);
    for (const span of spans) {
      const at = span.start === null ? Number.NEGATIVE_INFINITY : span.start.us / 1000;
      if (Math.abs(now - at) > RECENT_MS) continue;
      const seen = span.kind === 'client' ? this.#called(span, nodes) : this.#served(span, nodes);
      if (seen === null) continue;
      const { node, observer, outcome, reason } = seen;
      const calls = [...(this.#calls.get(node) ?? []), { at, outcome, reason }]
        .toSorted((a, b) => a.at - b.at)
        .slice(-IN_A_ROW);
      this.#calls.delete(node);
      this.#calls.set(node, calls);
      if (calls.length < IN_A_ROW || calls.some((call) => call.outcome !== outcome)) found.delete(node);
      else
        found.set(node, {
          kind: 'requests',
          value: outcome,
          node,
          observer,
          quote: quoted(`${span.name}: ${reason}`),
          at: calls.at(-1)?.at ?? at,
        });
    }
    for (const node of this.#calls.keys()) {
      if (this.#calls.size <= MAX_NODES) break;
      this.#calls.delete(node); // the one that was silent for the longest time
      this.#failing.delete(node);
    }
    for (const oldest of this.#passedOn) {
      if (this.#passedOn.size <= MAX_PASSED_ON) break;
      this.#passedOn.delete(oldest);
    }
    return [...found].flatMap(([node, symptom]) => {
      const wasFailing = this.#failing.delete(node);
      if (symptom.value !== 'answered') this.#failing.add(node);
      else if (!wasFailing && !nodes.isAway(node)) return [];
      return symptom;
    });
  }

  #called(span: Span, { nodeOf, nodeServing }: NodesOfSpans) {
    const { host, port } = addressCalled(span);
    const node = host === '' ? null : nodeServing(host, port);
    const seen = node === null ? null : outcomeOf(span);
    return node === null || seen === null
      ? null
      : { ...seen, node, observer: nodeOf(span) ?? span.source.service };
  }

  #served(span: Span, { nodeOf }: NodesOfSpans) {
    const node = span.kind === 'server' && !this.#passedOn.has(span.id) ? nodeOf(span) : null;
    if (node === null) return null;
    const outcome: RequestOutcome = isFailed(span) ? 'failed' : 'answered';
    return { node, observer: node, outcome, reason: span.statusMessage || 'error' };
  }
}
