import type { ClusterId, NodeId } from './clusters/node.ts';
import type { Text } from './text.ts';
import type { Ms } from './time.ts';

/** Values that survive JSON unchanged. */
export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };
export type JsonObject = { readonly [key: string]: Json };

export const EVENT_KINDS = [
  'cluster.level',
  'cluster.split',
  'cluster.rebuilt',
  'cluster.resized',
  'member.statement',
  'member.unreadable',
  'member.readable',
  'member.changed',
  'evidence.found',
  'link.cut',
  'link.healed',
  'diagnosis.changed',
  'diagnosis.ended',
  'commit.stalled',
  'commit.resumed',
  'log.diverged',
  'groups.leaderless',
  'groups.below-min',
  'groups.recovered',
  'groups.unclean',
  'node.flag',
  'node.suspect',
  'node.down',
  'node.recovering',
  'node.up',
  'node.cleared',
  'node.restarted',
  'node.flapping',
  'node.added',
  'node.removed',
  'role.changed',
  'member.added',
  'member.removed',
  'member.missing',
  'member.promoted',
  'leader.lost',
  'leader.elected',
  'leader.contested',
  'leader.stale',
  'term.regressed',
  'margin.changed',
  'quorum.at-risk',
  'quorum.lost',
  'quorum.restored',
  'scrape.failed',
  'scrape.recovered',
  'remote-write.gap',
  'config.loaded',
  'config.rejected',
  'monitor.started',
  'monitor.stall',
  'monitor.suspended',
  'monitor.clock-jump',
  'monitor.degraded',
  'monitor.isolated',
  'monitor.thread-restarted',
  'incident.opened',
  'incident.changed',
  'incident.closed',
  'incident.owned',
  'alert.pending',
  'alert.firing',
  'alert.resolved',
  'alert.suppressed',
  'alert.unsuppressed',
  'alert.acknowledged',
  'silence.changed',
  'rule.changed',
  'rule.failed',
  'rule.recovered',
  'receiver.changed',
  'target.changed',
  'notification.sent',
  'notification.failed',
  'deploy',
  'annotation',
  'fault.injected',
  'fault.healed',
] as const;
export type EventKind = (typeof EVENT_KINDS)[number];

export const SEVERITIES = ['info', 'warning', 'critical'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** An event as a domain function returns it. The caller adds the key, the timestamp and the monitor's name. */
export interface EventDraft {
  readonly kind: EventKind;
  readonly severity: Severity;
  readonly cluster: ClusterId | null;
  readonly node: NodeId | null;
  readonly title: Text;
  /** Everything needed to rebuild the state that the event changed: see `reduce`. */
  readonly detail: JsonObject;
}

/** An uncommitted event. `key` is `<boot>-<seq>` of the sender, so that a repeated delivery is stored once. */
export interface NewEvent extends EventDraft {
  readonly key: string;
  readonly at: Ms;
  readonly monitor: string;
  /** The user who made the change, if any. */
  readonly actor: string | null;
}

/** A committed event. Its `id` is an increasing decimal string, assigned at commit. */
export interface Event extends NewEvent {
  readonly id: string;
}
