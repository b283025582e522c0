/**
 * An error that is a usual outcome, such as a timeout. It has no stack trace: nobody reads one, and capturing it costs more than
 * the request does.
 */
export class ExpectedError extends Error {
  constructor(text: string) {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(text);
    Error.stackTraceLimit = stackTraceLimit;
  }
}
