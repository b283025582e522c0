import { inEnglish } from '#lib/messages/english.ts';
import { message } from '#lib/messages/message.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { HeartbeatTargetsSchema } from '#lib/status/schema.ts';

import { ok, unknown, warning } from './result.ts';
import type { CheckResult } from './result.ts';

const ANSWER_MS = 10_000;

/** Lists the requests that a running instance holds back. */
export const checkHeld = async (instance: string | undefined): Promise<CheckResult[]> => {
  if (instance === undefined) return [unknown('only a running Quorate knows them', 'name it with --url')];
  try {
    const { call } = await import('../client.ts');
    const answer = await call(instance, '/api/heartbeat-targets', { signal: AbortSignal.timeout(ANSWER_MS) });
    const found = HeartbeatTargetsSchema.parse(answer).targets.flatMap(({ job, node, url, held }) =>
      held === undefined
        ? []
        : warning(
            `${job}, ${url}: not sent since ${held.since}; the wait ends by ${held.until}. ${inEnglish(message('ui.held-reason', { reason: held.reason }))}`,
            `remove the cause, then wait or choose Check now on the page of ${node}`,
          ),
    );
    return found.length > 0 ? found : [ok('none')];
  } catch (cause) {
    return [unknown(messageOf(cause), 'check --url and QUORATE_TOKEN')];
  }
};
