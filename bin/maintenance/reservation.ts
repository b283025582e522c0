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
/** A hold outlasts three renewals that fail. */
const RENEW_MS: Ms = 25_000;

/** Asks the same question repeatedly. A Quorate that has just started may not have discovered the names again. */
export const createQuestion = (api: Api, selection: NodeSelection) => {
  let hasMatched = false;
  let isPending = false;
  let askedAt: Ms = 0;
  const agoMs = (): Ms => Math.floor(performance.now() - askedAt);
  return {
    /** The age of the question that the last answer was to. */
    agoMs,
    ask: async (): Promise<StopAnswerDto> => {
      // After any other answer, or none, the readings must be new again.
      if (!isPending) askedAt = performance.now();
      isPending = false;
      const answer = await api.ask(selection, agoMs()).catch((cause: unknown) => {
        throw hasMatched && codeOf(cause) === 'not-found' ? new RequestError(messageOf(cause), true) : cause;
      });
      hasMatched = true;
      isPending = answer.isPending === true;
      return answer;
    },
  };
};

/** Keeps nodes reserved past the end of their maintenance, for as long as this process lives. */
export const keepHolding = (api: Api, { id }: MaintenanceDto): void => {
  const renew = async (): Promise<void> => {
    if ((await api.get(id)).state === 'overdue') await api.hold(id);
  };
  const report = (cause: unknown): void => say(`can’t renew the reservation: ${messageOf(cause)}`);
  setInterval(() => void renew().catch(report), RENEW_MS).unref();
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
  const { ask, agoMs } = createQuestion(api, draft);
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
    const begun = await api
      .begin({ ...draft, askedAgoMs: agoMs(), id: (id ??= randomUUID()) })
      .catch((cause: unknown) => {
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
    for (const { nodes, answer, reason } of asked.clusters)
      if (answer === 'yes' && nodes.length === 0) say(reason.text);
    say(`reserved ${begun.nodes.join(', ') || 'no node'} until ${begun.endsAt} as ${begun.id}`);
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
  say(`released ${nodes.join(', ') || 'no node'}`);
};
