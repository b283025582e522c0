import { cut, withoutSecrets } from '../evidence/redact.ts';

/** What a state, a role or a switch that a member reports means. Each system lists its own in its `states.ts`. */
export interface MemberState<Code extends string = string> {
  /**
   * - `normal`: it may last for good in a healthy cluster, as for an arbiter. It isn't reported.
   * - `passing`: it ends by itself, as while a member loads or joins.
   * - `deliberate`: somebody has switched it on, and must switch it off again.
   * - `symptom`: the failure of another member or of the network can bring it about.
   * - `fault`: something is wrong with this member.
   */
  readonly is: 'normal' | 'passing' | 'deliberate' | 'symptom' | 'fault';
  /** Whether the member counts toward the quorum, or could take over. */
  readonly votes: boolean;
  /** Whether it answers clients. */
  readonly serves: boolean;
  /** Whether it keeps up with new writes. */
  readonly advances: boolean;
  /**
   * - `writes`: if the leader has it, or else all members.
   * - `some-work`: a part of the cluster's work, if any member has it.
   * - `failover`: the cluster works, but doesn't replace what fails.
   */
  readonly stops?: 'writes' | 'some-work' | 'failover';
  /** Some clusters keep it for good, or it has an alert of its own. So it is named, but never becomes a fault. */
  readonly mayLast?: true;
  /** The system itself has stopped these writes, on somebody’s order. That is no outage. */
  readonly isPlanned?: true;
  /** A message with `nodes` and `count` that says what it means. Absent: a general one. */
  readonly meaning?: Code;
  /** Such a message for the system's own remedy, if there is just one. */
  readonly remedy?: Code;
  /** The remedy stops or erases the member, so it is given only if ok-to-stop allows that. */
  readonly remedyStops?: true;
}

/** A value in a member's status that isn't normal. */
export interface StateSeen {
  /** Its name and value, as the member writes them. */
  readonly words: string;
  /** Null: the system's table lacks it. */
  readonly state: MemberState | null;
}

const MAX_LENGTH = 300;

/** A member's text as it is stored, shown and sent: one line of limited length, without secrets and the data of statements. */
export const asWords = (text: string): string =>
  cut(withoutSecrets(text).replaceAll(/\s+/g, ' ').trim(), MAX_LENGTH);

/** Whether a state is expected now and then, and leaves the member its vote, as during a backup. */
export const isRoutine = ({ state }: StateSeen): boolean =>
  state !== null &&
  state.votes &&
  state.stops === undefined &&
  (state.is === 'passing' || state.is === 'deliberate');
