/** A server responded, but not as a check expects. */
export class WrongAnswer extends Error {
  /** As HTTP would say it; null: the response isn't of the protocol of the check. */
  readonly status: number | null;

  constructor(message: string, status: number | null = null) {
    super(message);
    this.status = status;
  }
}
