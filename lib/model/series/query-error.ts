/** A valid query that can't be evaluated over the samples found, with Prometheus's message. */
export class PromqlEvalError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'PromqlEvalError';
  }
}

/** The message is Prometheus's. */
export const tooManySamples = (): PromqlEvalError =>
  new PromqlEvalError('query processing would load too many samples into memory in query execution');
