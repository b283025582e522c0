import type { RemoteWriteService, WriteReceipt, WriteRequest } from './remote-write.ts';

/**
 * How long a request waits for others. They share the way to thread `data` and the write to disk, each of which costs
 * more than a request of usual size.
 */
const GROUP_MS = 10;
/** A group of this size doesn't wait any longer, so that it ends within the deadline of a call. */
const MAX_GROUP_BYTES = 1024 * 1024;

type Receive = (requests: readonly WriteRequest[]) => ReturnType<RemoteWriteService['receive']>;

interface Group {
  readonly requests: WriteRequest[];
  readonly outcomes: PromiseWithResolvers<Awaited<ReturnType<Receive>>>;
  readonly timer: NodeJS.Timeout;
  bytes: number;
}

/**
 * Returns a function that stores one request, together with those that arrive at about the same time. It resolves when
 * the samples are on disk, and throws an error with code `bad-request` or `too-large` if nothing of the request is stored.
 */
export const createWriteGroups = (receive: Receive): ((request: WriteRequest) => Promise<WriteReceipt>) => {
  let open: Group | null = null;
  const send = (): void => {
    if (open === null) return;
    const { requests, outcomes, timer } = open;
    open = null;
    clearTimeout(timer);
    outcomes.resolve(Promise.try(receive, requests));
  };
  return async (request) => {
    open ??= { requests: [], outcomes: Promise.withResolvers(), timer: setTimeout(send, GROUP_MS), bytes: 0 };
    const { requests, outcomes } = open;
    const index = requests.push(request) - 1;
    open.bytes += request.body.length;
    if (open.bytes >= MAX_GROUP_BYTES) send();
    const outcome = (await outcomes.promise)[index];
    if (outcome === undefined) throw new Error('a request has no outcome');
    if ('refusal' in outcome) throw Object.assign(new Error(outcome.refusal), { code: outcome.code });
    return outcome;
  };
};
