import { startAlertmanager } from '#bench/harness/alertmanager.ts';
import { Random } from '#bench/harness/random.ts';

import { judge } from './causes.ts';
import type { Verdict } from './causes.ts';
import { canonical, startInbox, transcriptOf } from './inbox.ts';
import type { Message } from './inbox.ts';
import { createClient, play } from './play.ts';
import type { Cohort } from './play.ts';
import { startQuorate } from './programs.ts';
import { configOf, crewOrigin, CREWS, generateOnCallTree, generateTree } from './routing.ts';
import { generateStream } from './streams.ts';
import { CHANGES_MS, SLOT_MS, SLOTS, slotOf } from './timing.ts';

/** Streams that share a routing tree and a pair of processes. */
export interface Wave {
  readonly seed: number;
  readonly streams: number;
  /** Whether it uses what Alertmanager lacks, and therefore runs against Quorate alone. */
  readonly isOnCall: boolean;
}

export interface Outcome {
  readonly wave: Wave;
  readonly happenings: readonly string[];
  /** The number of messages that Quorate sent. */
  readonly webhooks: number;
  readonly slacks: number;
  /** The number of streams whose messages were compared. */
  readonly compared: number;
  /** One text for each stream whose messages differ. */
  readonly differences: readonly string[];
  readonly verdicts: readonly Verdict[];
}

export interface WaveOptions {
  /** Called when the programs run, and the next wave can start its own. */
  readonly onStarted: () => void;
  readonly templateFile: string;
  readonly isBuilt: boolean;
}

const COHORTS = 50;
/** Time for the programs to start. */
const STARTING_MS = SLOT_MS / 6;

/** Spreads the streams over one slot, so that the load is even. */
const cohortsOf = (random: Random, { seed, streams, isOnCall }: Wave, start: number): Cohort[] => {
  const count = isOnCall ? CREWS : COHORTS;
  return Array.from({ length: count }, (_, index) => {
    const offsetMs = (index * SLOT_MS) / count;
    const origin = isOnCall
      ? crewOrigin(start, index)
      : Math.ceil((start - offsetMs) / SLOT_MS) * SLOT_MS + offsetMs;
    // Time intervals start and end with periods, which must not happen near a flush or an explanation.
    const fitsPeriods = (SLOT_MS - offsetMs) % SLOT_MS <= CHANGES_MS;
    const labelsOf = () => {
      if (isOnCall) return { crew: String(index) };
      if (fitsPeriods && random.chance(0.5)) return { hours: 'some' };
      return random.chance(0.1) ? { pace: 'slow' } : {};
    };
    return {
      origin,
      streams: Array.from({ length: Math.ceil(streams / count) }, (_each, i) =>
        generateStream(random, `s${seed}-${index}-${i}`, { labels: labelsOf(), isOnCall }),
      ),
    };
  });
};

const again = (line: string, others: readonly string[]): string =>
  others.includes(line) ? ', a second time' : '';

/** The lines that remain after removing each of the others once. */
const without = (lines: readonly string[], others: readonly string[]): string[] =>
  others.reduce(
    (rest, other) => (rest.includes(other) ? rest.toSpliced(rest.indexOf(other), 1) : rest),
    [...lines],
  );

/**
 * Whether a message resolves an alert that the one before it in its group didn't report as firing. The programs differ there on
 * purpose: Quorate sends such an end exactly if an earlier message reported the alert.
 */
const endsUnlisted = (messages: readonly Message[]): boolean => {
  const listed = new Map<string, readonly string[]>();
  return messages.some((message) => {
    if (!('webhook' in message)) return false;
    const { receiver, groupLabels, alerts } = message.webhook;
    const group = `${receiver} ${canonical(groupLabels)}`;
    const withStatus = (wanted: string): string[] =>
      alerts.flatMap(({ status, labels }) => (status === wanted ? canonical(labels) : []));
    const before = listed.get(group) ?? [];
    listed.set(group, withStatus('firing'));
    return withStatus('resolved').some((alert) => !before.includes(alert));
  });
};

/**
 * Starts the programs, plays a wave and judges it.
 * @throws TooSlow
 */
export const playWave = async (
  wave: Wave,
  { onStarted, templateFile, isBuilt }: WaveOptions,
): Promise<Outcome> => {
  const start = Date.now() + STARTING_MS;
  const random = new Random(wave.seed);
  const tree = wave.isOnCall ? generateOnCallTree(random) : generateTree(random);
  const cohorts = cohortsOf(random, wave, start);
  await using started = new AsyncDisposableStack();
  const running = <T extends { stop(): Promise<unknown> }>(part: T): T =>
    started.adopt(part, async () => void (await part.stop()));
  const clientOf = ({ url }: { url: string }) => started.adopt(createClient(url), (client) => client.close());
  const [ours, theirs] = [running(await startInbox()), running(await startInbox())];
  const configFor = ({ url }: { url: string }): object => configOf(tree, { start, url, templateFile });
  const quorate = clientOf(running(await startQuorate(configFor(ours), isBuilt)));
  const others = wave.isOnCall ? [] : [clientOf(running(await startAlertmanager(configFor(theirs))))];
  await quorate.ping();
  onStarted();
  const { signal } = started.adopt(new AbortController(), (playing) => playing.abort());
  const answers = (await Promise.all(cohorts.map((cohort) => play(cohort, quorate, others, signal)))).flat();

  const played = cohorts.flatMap(({ origin, streams }) =>
    streams.map((stream) => {
      const within = ({ messages }: typeof ours): Message[] =>
        (messages.get(stream.id) ?? []).filter(({ at }) => slotOf(at, origin) < SLOTS);
      return { stream, origin, own: within(ours), other: within(theirs) };
    }),
  );
  const ids = new Set(played.map(({ stream }) => stream.id));
  const strays = [...ours.messages.keys(), ...theirs.messages.keys()].filter((id) => !ids.has(id));
  const compared = wave.isOnCall
    ? []
    : played.filter(({ own, other }) => !endsUnlisted(own) && !endsUnlisted(other));
  const differences = compared.flatMap(({ stream, origin, own, other }) => {
    const [a, b] = [transcriptOf(own, stream, origin), transcriptOf(other, stream, origin)];
    const lines = [
      ...without(a, b).map((line) => `only Quorate${again(line, b)}: ${line}`),
      ...without(b, a).map((line) => `only Alertmanager${again(line, a)}: ${line}`),
    ];
    return lines.length === 0 ? [] : [[canonical(stream), ...lines].join('\n')];
  });
  const messages = played.flatMap(({ own }) => own);
  return {
    wave,
    happenings: played.flatMap(({ stream }) => stream.slots.flatMap(({ happenings }) => happenings)),
    webhooks: messages.filter((message) => 'webhook' in message).length,
    slacks: messages.filter((message) => 'slack' in message).length,
    compared: compared.length,
    differences: [...differences, ...strays.map((id) => `a message belongs to no stream: "${id}"`)],
    verdicts: answers.flatMap(({ explanation, ...answer }) =>
      judge({ ...answer, tree, messages: ours.messages.get(answer.stream.id) ?? [] }, explanation).map(
        ({ code, fault }) => ({
          code,
          fault:
            fault === null
              ? null
              : `${canonical(answer.stream)}\nslot ${answer.slot}, ${canonical(answer.alert.labels)}, ${fault}`,
        }),
      ),
    ),
  };
};
