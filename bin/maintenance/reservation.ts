import { randomUUID } from 'node:crypto';

import type { MaintenanceDto, StopAnswerDto } from '#lib/maintenance/api/schema.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import { RequestError } from '../client.ts';

import type { Api, Draft } from './api.ts';
import { codeOf, isTransient, poll } from './poll.ts';
import { objectionsIn, say } from './report.ts';

/** Enough for a restart or a takeover. */
export const OUTAGE_MS: Ms = 60_000;

/** Asks the same question repeatedly. A Quorate that has just started may not have discovered the names again. */
export const createQuestion = (api: Api, selection: NodeSelection): (() => Promise<StopAnswerDto>) => {
  let hasMatched = false;
  return async () => {
    const answer = await api.ask(selection).catch((cause: unknown) => {
      throw hasMatched && codeOf(cause) === 'not-found' ? new RequestError(messageOf(cause), true) : cause;
    });
    hasMatched = true;
    return answer;
  };
};

/** Takes back a reservation that nobody will use, if it exists. */
const withdraw = (api: Api, id: string): Promise<unknown> =>
  api.end(id).catch((cause: unknown) => {
    if (codeOf(cause) !== 'not-found')
      say(`the nodes may be reserved; to release them: quorate maintenance end ${id}`);
  });

/** Waits until nodes may stop, and reserves them. @returns the maintenance, or else the last answer */
export const reserve = async (
  api: Api,
  draft: Draft,
  waitMs: Ms,
  signal: AbortSignal,
): Promise<MaintenanceDto | 'no' | 'unknown'> => {
  const ask = createQuestion(api, draft);
  /** Stays the same while a request with it may have taken effect. */
  let id: string | null = null;
  const attempt = async (isLast: boolean): Promise<MaintenanceDto | 'no' | 'unknown' | null> => {
    // Also before a repeated request, which succeeds however old its check is.
    const asked = await ask();
    signal.throwIfAborted();
    if (asked.answer !== 'yes') {
      say(
        `${draft.force ? 'forcing it, although' : isLast ? 'not begun' : 'waiting'}:${objectionsIn(asked)}`,
      );
      if (!draft.force) return isLast ? asked.answer : null;
    }
    const begun = await api.begin({ ...draft, id: (id ??= randomUUID()) }).catch((cause: unknown) => {
      if (isTransient(cause)) throw cause;
      // Another caller was quicker, or ours has run out meanwhile.
      if (codeOf(cause) !== 'not-safe') id = null;
      if (codeOf(cause) !== 'not-safe' && codeOf(cause) !== 'conflict') throw cause;
      if (isLast) say(`not begun: ${messageOf(cause)}`);
      return null;
    });
    signal.throwIfAborted();
    if (begun === null) return isLast ? 'no' : null;
    id = null;
    say(`reserved ${begun.nodes.join(', ')} until ${begun.endsAt} as ${begun.id}`);
    return begun;
  };
  return poll(waitMs, attempt, signal).finally(() => id !== null && withdraw(api, id));
};

export const release = async (
  api: Api,
  { id, nodes }: MaintenanceDto,
  signal: AbortSignal,
): Promise<void> => {
  await poll(OUTAGE_MS, () => api.end(id).then(() => true), signal);
  say(`released ${nodes.join(', ')}`);
};
