import { randomUUID } from 'node:crypto';

import { currentContext } from '#lib/alerting/context.ts';
import type { Matched } from '#lib/alerting/context.ts';
import { matchesAll } from '#lib/alerting/notify/matcher.ts';
import type { LabelMatcher } from '#lib/alerting/notify/matcher.ts';
import type { Notifications } from '#lib/alerting/notify/service/notifications.ts';
import { suppressionEvent } from '#lib/alerting/rules/service/transition-store.ts';
import type { Suppression } from '#lib/alerting/rules/service/transition-store.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { matcherText } from '#lib/model/series/matcher-text.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { StateChange, StateReader, Version } from '#lib/storage/state/state-store.ts';
import { createVersionedRepository } from '#lib/storage/versioned-repository.ts';

import { createSilencer, endedAt, keepsPast, SILENCE_RETENTION_MS, silenceState } from '../silence.ts';
import type { Silence, SilenceDraft } from '../silence.ts';

export interface SilenceEdit {
  /** Null for a new silence. */
  readonly id: string | null;
  readonly draft: SilenceDraft;
  /** The version that the user saw; null: any. */
  readonly expected: number | null;
  readonly actor: string;
}

export interface SilencesService {
  /**
   * Creates or edits a silence.
   * @returns its id; an edit that would change the past ends the silence and creates another one
   */
  silence(edit: SilenceEdit): Promise<string>;
  /** The latest version of a silence; null: there is none. */
  silenceById(id: string): Version<SilenceDraft> | null;
  /** Ends a silence now. */
  expire(edit: Pick<SilenceEdit, 'expected' | 'actor'> & { readonly id: string }): Promise<void>;
  /** The alerts that matchers select, including pending ones. */
  selected(matchers: readonly LabelMatcher[]): readonly AlertStatus[];
}

/** Stores silences, and marks the alerts that they mute. */
export interface Silences {
  readonly service: SilencesService;
  /** The ids of the active silences of an alert. */
  silencedBy(alert: Matched, at: Ms): readonly string[];
  silence(id: string): SilenceDraft | undefined;
  /** Why nobody is notified of an alert. */
  suppressionOf(alert: Matched, at: Ms): Suppression;
  restore(reader: Pick<StateReader, 'latest'>): Promise<void>;
  adopt(change: Pick<StateChange, 'silences'>): void;
  /** Follows the starts and ends of silences until the signal aborts. */
  run(signal: AbortSignal): Promise<void>;
}

export interface SilencesOptions {
  readonly clock: Clock;
  readonly log: StateLog;
  readonly projection: () => Projection;
  readonly externalLabels: () => Labels;
  readonly notifications: () => Pick<Notifications, 'inhibitedBy' | 'inhibitions'>;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

const MARK_MS = 1000;
/** Including expired ones. Lists and starts show all of them. */
const MAX_SILENCES = 10_000;

const editEvent = (change: 'created' | 'edited' | 'expired', id: string, draft: SilenceDraft): EventDraft => {
  const matchers = draft.matchers.map(matcherText).join(', ');
  const until = new Date(draft.endsAt).toISOString();
  return {
    kind: 'silence.changed',
    severity: 'info',
    cluster: null,
    node: null,
    title:
      change === 'expired'
        ? message('silence.expired', { matchers })
        : message(`silence.${change}`, { matchers, until }),
    detail: { id, change, matchers, until, comment: draft.comment },
  };
};

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((id, i) => id === b[i]);

const checkSpan = ({ startsAt, endsAt }: SilenceDraft, at: Ms): void => {
  if (startsAt >= endsAt) throw refusal('bad-request', 'start time must be before end time');
  if (endsAt < at) throw refusal('bad-request', "end time can't be in the past");
};

const isOld = ({ draft }: Version<SilenceDraft>, at: Ms): boolean =>
  draft.endsAt + SILENCE_RETENTION_MS <= at;

const selectedBy = (
  matchers: readonly LabelMatcher[],
  projection: Projection,
  externalLabels: Labels,
): AlertStatus[] =>
  [...projection.alerts.values()].filter((alert) => {
    const state = alert.state === 'pending' ? 'pending' : 'firing';
    return matchesAll(
      matchers,
      { ...externalLabels, ...alert.labels },
      { ...currentContext(projection, alert), state },
    );
  });

export const createSilences = (options: SilencesOptions): Silences => {
  const { clock, log, projection, externalLabels, notifications, pause } = options;
  const silences = createVersionedRepository<SilenceDraft>('silence');
  let silencer = createSilencer([]);
  /** Alerts that are marked correctly until active silences, inhibiting alerts or members of clusters change. */
  let marked = new WeakSet<AlertStatus>();
  let active: readonly Silence[] = [];
  let inhibitions = 0;
  let memberships: readonly unknown[] = [];

  const silencedBy = (alert: Matched, at: Ms): readonly string[] =>
    silencer.active(at).length === 0
      ? []
      : silencer.silencedBy(
          { ...externalLabels(), ...alert.labels },
          at,
          currentContext(projection(), alert),
        );

  const suppressionOf = (alert: Matched, at: Ms): Suppression => ({
    silencedBy: silencedBy(alert, at),
    inhibitedBy: notifications().inhibitedBy(alert),
  });

  /** The events for alerts whose suppression differs from that in the event log. */
  const changes = (at: Ms): EventDraft[] => {
    const members = Array.from(projection().clusters.values(), (cluster) => cluster.members);
    if (
      !isSame(members, memberships) ||
      silencer.active(at) !== active ||
      notifications().inhibitions() !== inhibitions
    ) {
      active = silencer.active(at);
      inhibitions = notifications().inhibitions();
      memberships = members;
      marked = new WeakSet();
    }
    return [...projection().alerts.values()].flatMap((status) => {
      if (status.state === 'pending' || marked.has(status)) return [];
      const suppression = suppressionOf(status, at);
      const isInhibitedAsBefore = suppression.inhibitedBy === (status.inhibitedBy ?? null);
      if (isInhibitedAsBefore && isSame(suppression.silencedBy, status.silencedBy ?? [])) {
        marked.add(status);
        return [];
      }
      return [suppressionEvent(status, suppression)];
    });
  };
  const mark = async (): Promise<void> => {
    if (changes(clock.wall()).length === 0) return;
    await log
      .apply((at, event) => ({
        change: { events: changes(at).map((draft) => event(draft)) },
        result: undefined,
      }))
      .catch(() => undefined); // reported by the log; the next turn tries again
  };

  /** Removes silences that expired long ago. */
  const clean = async (): Promise<void> => {
    if (!silences.all().some((silence) => isOld(silence, clock.wall()))) return;
    await log
      .apply((at) => ({
        change: {
          silences: silences
            .all()
            .filter((silence) => isOld(silence, at))
            .map(({ id, draft }) =>
              silences.next({ id, change: 'deleted', draft, expected: null, actor: null }, at),
            ),
        },
        result: undefined,
      }))
      .catch(() => undefined);
  };

  const known = (id: string): Version<SilenceDraft> => {
    const silence = silences.get(id);
    if (silence === undefined) throw refusal('not-found', `no silence has the id "${id}"`);
    return silence;
  };

  /** The versions that an edit creates. The first one is what the user asked for. */
  const edited = (
    { id, draft: given, expected, actor }: SilenceEdit,
    at: Ms,
  ): [Version<SilenceDraft>, ...Version<SilenceDraft>[]] => {
    checkSpan(given, at);
    const before = id === null ? null : known(id);
    const draft = { ...given, title: given.title ?? before?.draft.title }; // clients of Alertmanager don't know it
    const next = (change: 'created' | 'edited', of: string, content: SilenceDraft, seen: number | null) =>
      silences.next({ id: of, change, draft: content, expected: seen, actor }, at);
    if (before !== null && keepsPast(before.draft, draft, at))
      return [next('edited', before.id, draft, expected)];
    if (silences.all().length >= MAX_SILENCES)
      throw refusal('too-large', `there are ${MAX_SILENCES} silences already, including expired ones`);
    const created = next('created', randomUUID(), { ...draft, startsAt: Math.max(draft.startsAt, at) }, null);
    if (before === null) return [created];
    const ended = next('edited', before.id, endedAt(before.draft, at), expected);
    return silenceState(before.draft, at) === 'expired' ? [created] : [created, ended];
  };

  return {
    service: {
      silence: async (edit) => {
        const id = await log.edit((at, event) => {
          const versions = edited(edit, at);
          const [{ id: of, draft }] = versions;
          const events = [event(editEvent(edit.id === null ? 'created' : 'edited', of, draft), edit.actor)];
          return { change: { silences: versions, events }, result: of };
        });
        await mark();
        return id;
      },
      silenceById: (id) => silences.get(id) ?? null,
      expire: async ({ id, expected, actor }) => {
        await log.edit((at, event) => {
          const { draft } = known(id);
          const ended = endedAt(draft, at);
          const version = silences.next({ id, change: 'edited', draft: ended, expected, actor }, at);
          if (silenceState(draft, at) === 'expired') return { change: {}, result: undefined };
          const events = [event(editEvent('expired', id, ended), actor)];
          return { change: { silences: [version], events }, result: undefined };
        });
        await mark();
      },
      selected: (matchers) => selectedBy(matchers, projection(), externalLabels()),
    },
    silencedBy,
    silence: (id) => silences.get(id)?.draft,
    suppressionOf,
    restore: async (reader) => {
      silences.adopt(await reader.latest('silences'));
      silencer = createSilencer(silences.all().map(({ id, draft }) => ({ ...draft, id })));
    },
    adopt: ({ silences: versions = [] }) => {
      if (versions.length === 0) return;
      silences.adopt(versions);
      silencer = createSilencer(silences.all().map(({ id, draft }) => ({ ...draft, id })));
    },
    run: async (signal) => {
      while (!signal.aborted) {
        await mark();
        await clean();
        await pause(MARK_MS, signal);
      }
    },
  };
};
