import type { EventDraft, EventKind, JsonObject, Severity } from '#lib/model/event.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import type { NodePlan } from '../plan.ts';
import type { Decision } from '../suspicion/verdict.ts';

/** Measurements at the time of a state transition. */
export interface Moment {
  readonly silentMs: Ms;
  readonly phi: number | null;
  readonly downLimit: number;
  /** Whether its host accepts connections, if its last probe timed out. Absent: unknown. */
  readonly accepts?: boolean | undefined;
  /** Whether its pod has no address. Absent: false. */
  readonly isGone?: boolean;
}

const EVENT: Readonly<Record<NodeState, readonly [EventKind, Severity]>> = {
  up: ['node.up', 'info'],
  suspect: ['node.suspect', 'warning'],
  down: ['node.down', 'critical'],
  recovering: ['node.recovering', 'info'],
  unknown: ['node.flag', 'info'],
};

const isSame = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Null: no condition has begun, changed or ended. */
const conditionDraft = (
  { conditions: before = [] }: Decision,
  { conditions: after = [] }: Decision,
  node: string,
): readonly [EventKind, Severity, Text] | null => {
  const changed = after.find((each) => !before.some((known) => isSame(each, known)));
  if (changed !== undefined) return ['node.flag', 'warning', conditionText(node, changed)];
  const ended = before.find(({ kind }) => !after.some((each) => each.kind === kind));
  return ended === undefined
    ? null
    : ['node.flag', 'info', message('condition.ended', { node, kind: ended.kind })];
};

const draft = (
  before: Decision,
  after: Decision,
  node: string,
  { silentMs, isGone = false }: Moment,
): readonly [EventKind, Severity, Text] => {
  const { state, failure } = after;
  const down = (): Text =>
    isGone
      ? message('node.down.gone', { node })
      : message(`node.down.${after.certainty.kind}`, { node, silentMs });
  if (failure !== undefined && (state !== before.state || failure.error !== before.failure?.error)) {
    const [kind, severity] = state === before.state ? EVENT.unknown : EVENT[state];
    if (failure.kind === 'delayed') return [kind, severity, message('node.delayed', { node })];
    if (failure.kind === 'paused') return [kind, 'warning', message('node.paused', { node })];
    return [kind, severity, message('node.failing', { node, state, ...failure })];
  }
  if (after.state !== before.state) {
    const [kind, severity] = EVENT[after.state];
    if (after.state === 'down') return [kind, severity, down()];
    if (state === 'unknown') return [kind, severity, message('why.unreadable', { nodes: node })];
    if (after.state === 'up' && before.state === 'suspect')
      return ['node.cleared', 'info', message('node.cleared', { node })];
    return [kind, severity, { code: kind, params: { node, silentMs } }];
  }
  // A probe has shown why the node is silent.
  if (after.state === 'down' && after.certainty.kind === 'certain' && before.certainty.kind === 'inferred')
    return ['node.flag', 'info', down()];
  if (state === 'down' && failure === undefined && before.failure !== undefined)
    return ['node.flag', 'info', down()];
  const condition = conditionDraft(before, after, node);
  if (condition !== null) return condition;
  if (after.flags.includes('withheld') && !before.flags.includes('withheld'))
    return ['node.flag', 'warning', message('node.withheld', { node })];
  return after.flags.length === 0
    ? ['node.flag', 'info', message('node.unflagged', { node })]
    : ['node.flag', 'info', message('node.flag', { node, flags: after.flags.join(', ') })];
};

/** The fields of an event from which the projection reads a decision. */
export const decisionDetail = ({ state, failure, conditions, flags, certainty }: Decision): JsonObject => ({
  state,
  ...(failure === undefined ? {} : { failure: { ...failure } }),
  ...(conditions === undefined ? {} : { conditions: [...conditions] }),
  flags: [...flags],
  certainty: { ...certainty },
});

/** Converts a change of a node's verdict to an event; null: nothing changed. */
export const nodeTransition = (
  plan: NodePlan,
  before: Decision,
  after: Decision,
  moment: Moment,
): EventDraft | null => {
  if (
    after.state === before.state &&
    after.certainty.kind === before.certainty.kind &&
    after.failure?.error === before.failure?.error &&
    isSame(after.conditions, before.conditions) &&
    after.flags.join() === before.flags.join()
  )
    return null;
  const [kind, severity, title] = draft(before, after, plan.name, moment);
  return {
    kind,
    severity: isMaintained(after) ? 'info' : severity,
    cluster: null,
    node: plan.id,
    title,
    detail: {
      ...title.params,
      ...(kind === 'node.down' ? { silentMs: moment.silentMs } : {}),
      ...(kind === 'node.down' && moment.accepts !== undefined ? { accepts: moment.accepts } : {}),
      ...decisionDetail(after),
      phi: moment.phi === null ? null : Number(moment.phi.toFixed(2)),
      downLimit: Number(moment.downLimit.toFixed(2)),
    },
  };
};
