import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { hasAlertmanager } from '#bench/harness/alertmanager.ts';
import { messageOf } from '#lib/model/message-of.ts';

import { compareAmtool } from './amtool.ts';
import { TooSlow } from './play.ts';
import { TEMPLATES } from './routing.ts';
import { SLOT_MS, SLOTS } from './timing.ts';
import { playWave } from './wave.ts';
import type { Outcome, Wave, WaveOptions } from './wave.ts';

/**
 * Compares Quorate with an installed Alertmanager: `amtool` commands, and the messages for generated streams of alerts.
 * Also judges Quorate's explanations of these messages. Fails on any difference without a reason, and on any
 * explanation that isn't true: `node bench/comparisons/alertmanager/main.ts [--built] [--waves N] [--on-call-waves N] [--seed N]`.
 * On a slow host, set `QUORATE_SLOT_MINUTES` to 2 or more.
 */
const { values } = parseArgs({
  options: {
    built: { type: 'boolean', default: false },
    waves: { type: 'string', default: '8' },
    'on-call-waves': { type: 'string', default: '1' },
    seed: { type: 'string', default: '1' },
    /** How many differences and false explanations are printed in full. */
    examples: { type: 'string', default: '5' },
  },
});
if (!hasAlertmanager()) {
  console.error(
    'prometheus-alertmanager and amtool must be on the PATH; Debian has both in prometheus-alertmanager',
  );
  process.exit(2);
}

const STREAMS = 1250;
const ON_CALL_STREAMS = 600;
const MAX_REPLAYS = 20;

const wavesOf = (count: string, first: number, streams: number, isOnCall: boolean): Wave[] =>
  Array.from({ length: Number(count) }, (_, i) => ({ seed: first + i, streams, isOnCall }));

const faultsOf = ({ verdicts }: Outcome): string[] => verdicts.flatMap(({ fault }) => fault ?? []);

/** @returns null if the host was too slow for the wave */
const attempt = async (wave: Wave, options: WaveOptions): Promise<Outcome | null> => {
  try {
    const outcome = await playWave(wave, options);
    console.error(
      `wave ${wave.seed}: ${outcome.differences.length} streams differ, ${faultsOf(outcome).length} explanations aren't true`,
    );
    return outcome;
  } catch (cause) {
    console.error(`wave ${wave.seed}: ${messageOf(cause)}`);
    if (cause instanceof TooSlow) return null;
    throw cause;
  } finally {
    options.onStarted();
  }
};

/** Plays waves in rounds. Those that the host was too slow for are played again, with half as many at once. */
const playAll = async (waves: readonly Wave[], templateFile: string) => {
  const waiting = [...waves];
  const outcomes: Outcome[] = [];
  let [atOnce, replays] = [waves.length, 0];
  while (waiting.length > 0) {
    if (replays > MAX_REPLAYS) throw new Error('the host is too slow; raise QUORATE_SLOT_MINUTES');
    const round: Promise<{ wave: Wave; outcome: Outcome | null } | { failure: unknown }>[] = [];
    for (const wave of waiting.splice(0, atOnce)) {
      const started = Promise.withResolvers<void>();
      const played = attempt(wave, { onStarted: started.resolve, templateFile, isBuilt: values.built });
      round.push(
        played.then(
          (outcome) => ({ wave, outcome }),
          (failure: unknown) => ({ failure }),
        ),
      );
      await started.promise;
    }
    const before = waiting.length;
    // A failure waits for the other waves, which stop their own processes.
    for (const result of await Promise.all(round))
      if ('failure' in result) throw result.failure;
      else if (result.outcome === null) waiting.push(result.wave);
      else outcomes.push(result.outcome);
    replays += waiting.length - before;
    if (waiting.length > before) atOnce = Math.ceil(atOnce / 2);
  }
  return { outcomes, replays };
};

const number = (value: number): string => value.toLocaleString('en');
const sum = (outcomes: readonly Outcome[], of: (outcome: Outcome) => number): string =>
  number(outcomes.reduce((total, outcome) => total + of(outcome), 0));
const examplesOf = (texts: readonly string[]): string =>
  texts
    .slice(0, Number(values.examples))
    .map((text) => `\n\`\`\`text\n${text}\n\`\`\`\n`)
    .join('');

/** A table that counts the items of compared streams and of on-call streams. */
const countsOf = (
  title: string,
  outcomes: readonly Outcome[],
  itemsOf: (outcome: Outcome) => readonly string[],
): string => {
  const columns = [false, true].map((isOnCall) =>
    Map.groupBy(outcomes.filter(({ wave }) => wave.isOnCall === isOnCall).flatMap(itemsOf), (item) => item),
  );
  const names = [...new Set(columns.flatMap((column) => [...column.keys()]))].toSorted();
  const rows = names.map(
    (name) => `| ${name} | ${columns.map((column) => number(column.get(name)?.length ?? 0)).join(' | ')} |`,
  );
  return [`| ${title} | compared streams | on-call streams |`, '| --- | --: | --: |', ...rows].join('\n');
};

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-alertmanager-'));
try {
  const version = /version (\S+)/.exec(
    execFileSync('prometheus-alertmanager', ['--version'], { encoding: 'utf8' }),
  )?.[1];
  console.log(`Quorate and Alertmanager ${version} run as processes, with the same configuration.\n`);
  const unexplained = await compareAmtool(values.built);

  const templateFile = path.join(folder, 'messages.tmpl');
  writeFileSync(templateFile, TEMPLATES);
  const seed = Number(values.seed);
  const { outcomes, replays } = await playAll(
    [
      ...wavesOf(values['on-call-waves'], seed + 1000, ON_CALL_STREAMS, true),
      ...wavesOf(values.waves, seed, STREAMS, false),
    ],
    templateFile,
  );
  const compared = outcomes.filter(({ wave }) => !wave.isOnCall);
  const onCall = outcomes.filter(({ wave }) => wave.isOnCall);
  const differences = compared.flatMap((outcome) => outcome.differences);
  const faults = outcomes.flatMap(faultsOf);
  console.log(`
## Streams

A stream is what happens to up to three alerts and a silence in ${SLOTS} slots of ${SLOT_MS / 1000} s. Each wave of streams has a generated routing tree with
nested routes, \`continue\`, several kinds of \`group_by\`, repeats, time intervals, inhibition and \`send_resolved\`. Both programs get the same requests
to \`/api/v2\`, and must send the same messages in the same slots. Webhooks are compared whole, except for Quorate's \`acknowledgeURL\`; times that a
program takes from its own clock are compared by slot. Of Slack messages, the color and the texts that templates write are compared.

**${sum(compared, ({ wave }) => wave.streams)} streams in ${compared.length} waves, ${sum(compared, ({ webhooks }) => webhooks)} webhooks and ${sum(compared, ({ slacks }) => slacks)} Slack messages: ${number(differences.length)} streams differ.**
Streams that weren't compared, because a message resolved an alert that the one before didn't list: ${sum(compared, (outcome) => outcome.wave.streams - outcome.compared)}.
Waves that were played again because the host didn't keep the schedule: ${replays}.
${examplesOf(differences)}
${countsOf('event', outcomes, ({ happenings }) => happenings)}

The streams don't cover the [known differences](../notifications.md#differences-from-alertmanager). Their templates don't call \`title\`, because
Alertmanager 0.25 sometimes fails in it, and drops the message, when it renders several at once.

## Explanations

After every slot, Quorate explains every alert that fires or has just resolved, for every receiver. The cause, its names and its times are compared with what the generator did
and with the messages that arrived. ${sum(onCall, ({ wave }) => wave.streams)} more streams with ${sum(onCall, ({ webhooks }) => webhooks)} webhooks run against Quorate alone, with acknowledgements,
escalation, rotations and maintenance.

**${sum(outcomes, ({ verdicts }) => verdicts.length)} explanations: ${number(faults.length)} aren't true.**
${examplesOf(faults)}
${countsOf('cause', outcomes, ({ verdicts }) => verdicts.map(({ code }) => code))}`);
  process.exitCode = unexplained + differences.length + faults.length === 0 ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
