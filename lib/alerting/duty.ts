/**
 * - `sole`: no other replica notifies, and what is sent is recorded.
 * - `unsure`: it notifies, and its messages say that they may repeat.
 * - `quiet`: it must not notify.
 */
export type Standing = 'sole' | 'unsure' | 'quiet';

/** The part that one of several replicas has in alerting. */
export interface Duty {
  /** It evaluates only recording rules. */
  readonly isStandby: boolean;
  readonly standing: () => Standing;
}
