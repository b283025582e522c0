import assert from 'node:assert/strict';

import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Answer } from '../answer.ts';
import { okToStop } from '../ok-to-stop.ts';
import type { StopAnswer } from '../ok-to-stop.ts';
import { progressOf } from '../progress.ts';

export interface Stops {
  /** The nodes that may stop, each by itself. */
  readonly allowed: readonly string[];
  /** The answer for all nodes at once. */
  readonly all: Answer;
  readonly waiting: readonly string[];
}

export const ask = (state: MonitorState, at: Ms, names: Partial<NodeSelection>): StopAnswer =>
  okToStop(state, { node: [], host: [], rack: [], zone: [], ...names }, new Set(), at);

export const waitingIn = (state: MonitorState, at: Ms, nodes: Iterable<string> = state.nodes.keys()): string[] =>
  progressOf(state, new Set(nodes), at).waiting.map(({ node, obstacle }) => `${node} ${obstacle}`);

export const stopsIn = (state: MonitorState, at: Ms): Stops => {
  const nodes = [...state.nodes.keys()];
  return {
    allowed: nodes.filter((node) => ask(state, at, { node: [node] }).answer === 'yes'),
    all: ask(state, at, { node: nodes }).answer,
    waiting: waitingIn(state, at),
  };
};

/** Asserts that throughout a replay all members have caught up, and each may stop, but not all at once. */
export const assertStoppable = (
  moments: readonly { readonly tMs: Ms; readonly stops: Stops | null; readonly nodes: ReadonlyMap<string, unknown> }[],
): void => {
  // Before, a replay repeats itself, so that log positions go backwards.
  const asked = moments.filter(({ stops, tMs }) => stops !== null && tMs > 1000);
  assert.ok(asked.length > 0);
  for (const { stops, nodes } of asked)
    assert.deepEqual({ ...stops, allowed: new Set(stops?.allowed) }, { allowed: new Set(nodes.keys()), all: 'no', waiting: [] });
};

/** The worst cluster's answer, with its reason or what a yes assumes, and the groups that would stop. */
export const summaryOf = ({ clusters: [worst] }: StopAnswer): string => {
  const { answer, reason, assumption, groups } = worst ?? assert.fail('no cluster');
  const text = answer === 'yes' ? assumption : reason;
  const why = text?.params.assumes ?? text?.params.unseen ?? text?.code.split('.')[1];
  return [answer, why ?? [], groups?.names ?? []].flat().join(' ');
};
