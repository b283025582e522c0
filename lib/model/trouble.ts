import type { Ms } from './time.ts';

/** The worst first. */
export const TROUBLE_KINDS = [
  'disk-failing',
  'database',
  'thread',
  'receiver',
  'observer',
  'damage',
  'replica',
  'replicas-differ',
  'metrics-store',
  'task',
  'clock',
  'metrics-copies',
  'disk-low',
  'limit',
  'hub',
] as const;
export type TroubleKind = (typeof TROUBLE_KINDS)[number];

/** Something that is wrong with Quorate itself, as the code that noticed it describes it. */
export interface TroubleReport {
  readonly kind: TroubleKind;
  /** The folder, thread, receiver, file or limit. */
  readonly subject: string;
  /** What happened, in English and without secrets. */
  readonly reason: string;
  /** It is over if it isn't reported again within this time; null: it lasts until somebody dismisses it. */
  readonly lastsMs: Ms | null;
}

/** Something that is wrong with Quorate itself now. */
export interface Trouble extends Omit<TroubleReport, 'lastsMs'> {
  readonly id: string;
  readonly since: Ms;
  /** It goes on, but pages no longer show it. */
  readonly isDismissed: boolean;
}
