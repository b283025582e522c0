import type { MaintenanceDto } from '#lib/maintenance/api/schema.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Options } from '../options.ts';

import { createApi } from './api.ts';
import { EXIT } from './exit.ts';
import { draftOf, durationOf, selectionOf } from './flags.ts';
import { Follower } from './follower.ts';
import { poll } from './poll.ts';
import { execute, interruptible } from './processes.ts';
import { explain, objectionsIn, say } from './report.ts';
import { createQuestion, keepHolding, OUTAGE_MS, release, reserve } from './reservation.ts';

const WAIT_MS: Ms = 3_600_000;
const GRACE_MS: Ms = 60_000;
/** Enough to confirm that a failed command has done no harm. Otherwise its caller should hear of it soon. */
const AFTER_FAILURE_MS: Ms = 15_000;

const sayNotReleased = ({ id }: MaintenanceDto): void =>
  say(
    `the nodes stay reserved; to release them once they are back: quorate maintenance end ${id} --wait 10m`,
  );

export const okToStop = async (options: Options): Promise<number> => {
  const { ask } = createQuestion(createApi(options.url), selectionOf(options));
  const found = await poll(durationOf(options, 'wait') ?? 0, async (isLast) => {
    const asked = await ask();
    if (isLast || asked.answer === 'yes') return asked;
    say(`waiting:${objectionsIn(asked)}`);
    return null;
  });
  const lines = found.clusters.map(
    (each) =>
      `  ${each.id}${each.nodes.length === 0 ? '' : ` (${each.nodes.join(', ')})`}: ${each.answer}. ${explain(each)}`,
  );
  console.log(options.json ? JSON.stringify(found) : [found.answer, ...lines].join('\n'));
  if (found.isPending === true) say('to wait for those readings, add --wait 2m');
  return EXIT[found.answer];
};

export const begin = (options: Options): Promise<number> =>
  interruptible(async (signal) => {
    const waitMs = durationOf(options, 'wait') ?? WAIT_MS;
    const begun = await reserve(createApi(options.url), draftOf(options), waitMs, signal);
    if (typeof begun === 'string') return EXIT[begun];
    console.log(options.json ? JSON.stringify(begun) : begun.id);
    return 0;
  });

export const run = (command: readonly string[], options: Options): Promise<number> =>
  interruptible(async (signal) => {
    const [api, draft] = [createApi(options.url), draftOf(options)];
    const graceMs = durationOf(options, 'grace') ?? Math.min(GRACE_MS, (draft.forMs ?? Infinity) / 2);
    const begun = await reserve(
      api,
      { ...draft, hold: true },
      durationOf(options, 'wait') ?? WAIT_MS,
      signal,
    );
    if (typeof begun === 'string') return EXIT[begun];
    const follower = new Follower(api, begun, true);
    keepHolding(api, begun);
    await follower.noteStart();
    if (signal.aborted) await api.end(begun.id);
    signal.throwIfAborted();
    const failure = await follower.during(execute(command)).catch(async (cause: unknown) => {
      await release(api, begun, signal);
      throw new Error(
        `can’t start "${command[0]}": ${messageOf(cause)}; for a line of shell, write: -- sh -c '…'`,
      );
    });
    say(failure === null ? 'the command has finished' : `the command has failed with ${failure}`);
    let isReleased = false;
    try {
      signal.throwIfAborted();
      if (
        await follower.awaitBack(failure === null ? Infinity : graceMs + AFTER_FAILURE_MS, graceMs, signal)
      ) {
        await release(api, begun, signal);
        isReleased = true;
      }
      signal.throwIfAborted();
    } finally {
      if (!isReleased && !follower.isOver) sayNotReleased(begun);
    }
    return failure !== null ? EXIT.commandFailed : isReleased ? 0 : EXIT.notBack;
  });

export const end = (id: string, options: Options): Promise<number> =>
  interruptible(async (signal) => {
    const [api, waitMs] = [createApi(options.url), durationOf(options, 'wait')];
    const maintenance = await poll(waitMs ?? OUTAGE_MS, () => api.get(id), signal);
    const follower = new Follower(api, maintenance);
    if (waitMs !== undefined && !(await follower.awaitBack(waitMs, 0, signal))) {
      if (!follower.isOver) sayNotReleased(maintenance);
      return EXIT.notBack;
    }
    await release(api, maintenance, signal);
    return 0;
  });

export const list = async (options: Options): Promise<number> => {
  const found = await createApi(options.url).list();
  if (options.json) console.log(JSON.stringify(found));
  else if (found.maintenances.length === 0) say('no node is in maintenance, and none is planned');
  else
    for (const { id, state, startsAt, endsAt, title, createdBy, force, nodes } of found.maintenances)
      console.log(
        `${id} ${state.padEnd(7)} ${startsAt} ${endsAt} ${title}, ${force ? 'forced ' : ''}by ${createdBy}: ${nodes.join(', ')}`,
      );
  return 0;
};
