import type { PushFormat, PushLoss, PushLosses } from '#lib/model/push-loss.ts';
import type { PushRequest, PushResponse, PushRoute } from '#lib/runtime/push-route.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import { lossText } from './otlp-push.ts';

/** Entries that are left out of a request. Their sender doesn't repeat them. */
const DROPPED: ReadonlySet<PushLoss> = new Set(['invalid-id', 'too-old', 'in-future', 'too-long', 'invalid']);

/** What senders have delivered since the start. */
export interface PushCounts {
  readonly format: PushFormat;
  readonly accepted: number;
  readonly lost: PushLosses;
}

/** Receives what senders push, whichever listener they used. */
export interface PushReceiver {
  /** @param signal lets other threads wait without a deadline, after which senders would repeat what is being stored */
  receive(request: PushRequest, signal?: AbortSignal): Promise<PushResponse>;
  counts(): PushCounts[];
}

export const createPushReceiver = (routes: readonly PushRoute[]): PushReceiver => {
  const byPath = new Map<string, PushRoute>(routes.map((route) => [route.path, route]));
  const counts = new Map(
    routes.map(({ format }) => [format, { accepted: 0, lost: new Map<PushLoss, number>() }]),
  );
  const receive: PushReceiver['receive'] = async (request) => {
    const route = byPath.get(request.path);
    if (route === undefined)
      return {
        status: 404,
        headers: {},
        body: `nothing receives ${request.path}`,
        accepted: 0,
        lost: [],
      };
    const response = await route.receive(request);
    if (response.lost.some(([reason]) => DROPPED.has(reason)))
      limitReached(
        `${route.format} entries`,
        `some were left out: ${lossText(response.lost)}; correct their sender`,
      );
    const count = counts.get(route.format);
    if (count !== undefined) {
      count.accepted += response.accepted;
      for (const [reason, lost] of response.lost)
        count.lost.set(reason, (count.lost.get(reason) ?? 0) + lost);
    }
    return response;
  };
  return {
    receive,
    counts: () => [...counts].map(([format, { accepted, lost }]) => ({ format, accepted, lost: [...lost] })),
  };
};
