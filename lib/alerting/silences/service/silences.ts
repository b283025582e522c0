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

/** Stores silences, and marks the alerts that they mute. */
export class Silences {
  readonly #options: SilencesOptions;
  readonly #silences = createVersionedRepository<SilenceDraft>('silence');
  #silencer = createSilencer([]);
  /** Alerts that are marked correctly until active silences, inhibiting alerts or members of clusters change. */
  #marked = new WeakSet<AlertStatus>();
  #active: readonly Silence[] = [];
  #inhibitions = 0;
  #memberships: readonly unknown[] = [];

  /** Its functions are served to other threads by name. */
  readonly service: SilencesService = {
    silence: (edit) => this.#edit(edit),
    silenceById: (id) => this.#silences.get(id) ?? null,
    expire: (edit) => this.#expire(edit),
    selected: (matchers) => selectedBy(matchers, this.#options.projection(), this.#options.externalLabels()),
  };

  constructor(options: SilencesOptions) {
    this.#options = options;
  }

  /** The ids of the active silences of an alert. */
  silencedBy(alert: Matched, at: Ms): readonly string[] {
    if (this.#silencer.active(at).length === 0) return [];
    const labels = { ...this.#options.externalLabels(), ...alert.labels };
    return this.#silencer.silencedBy(labels, at, currentContext(this.#options.projection(), alert));
  }

  silence(id: string): SilenceDraft | undefined {
    return this.#silences.get(id)?.draft;
  }

  /** Why nobody is notified of an alert. */
  suppressionOf(alert: Matched, at: Ms): Suppression {
    return {
      silencedBy: this.silencedBy(alert, at),
      inhibitedBy: this.#options.notifications().inhibitedBy(alert),
    };
  }

  async restore(reader: Pick<StateReader, 'latest'>): Promise<void> {
    this.#silences.adopt(await reader.latest('silences'));
    this.#silencer = createSilencer(this.#silences.all().map(({ id, draft }) => ({ ...draft, id })));
  }

  adopt({ silences: versions = [] }: Pick<StateChange, 'silences'>): void {
    if (versions.length === 0) return;
    this.#silences.adopt(versions);
    this.#silencer = createSilencer(this.#silences.all().map(({ id, draft }) => ({ ...draft, id })));
  }

  /** Follows the starts and ends of silences until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#mark();
      await this.#clean();
      await this.#options.pause(MARK_MS, signal);
    }
  }

  async #edit(edit: SilenceEdit): Promise<string> {
    const id = await this.#options.log.edit((at, event) => {
      const versions = this.#edited(edit, at);
      const [{ id: of, draft }] = versions;
      const events = [event(editEvent(edit.id === null ? 'created' : 'edited', of, draft), edit.actor)];
      return { change: { silences: versions, events }, result: of };
    });
    await this.#mark();
    return id;
  }

  async #expire({ id, expected, actor }: Parameters<SilencesService['expire']>[0]): Promise<void> {
    await this.#options.log.edit((at, event) => {
      const { draft } = this.#known(id);
      const ended = endedAt(draft, at);
      const version = this.#silences.next({ id, change: 'edited', draft: ended, expected, actor }, at);
      if (silenceState(draft, at) === 'expired') return { change: {}, result: undefined };
      const events = [event(editEvent('expired', id, ended), actor)];
      return { change: { silences: [version], events }, result: undefined };
    });
    await this.#mark();
  }

  /** The events for alerts whose suppression differs from that in the event log. */
  #changes(at: Ms): EventDraft[] {
    const members = Array.from(this.#options.projection().clusters.values(), (cluster) => cluster.members);
    if (
      !isSame(members, this.#memberships) ||
      this.#silencer.active(at) !== this.#active ||
      this.#options.notifications().inhibitions() !== this.#inhibitions
    ) {
      this.#active = this.#silencer.active(at);
      this.#inhibitions = this.#options.notifications().inhibitions();
      this.#memberships = members;
      this.#marked = new WeakSet();
    }
    return [...this.#options.projection().alerts.values()].flatMap((status) => {
      if (status.state === 'pending' || this.#marked.has(status)) return [];
      const suppression = this.suppressionOf(status, at);
      const isInhibitedAsBefore = suppression.inhibitedBy === (status.inhibitedBy ?? null);
      if (isInhibitedAsBefore && isSame(suppression.silencedBy, status.silencedBy ?? [])) {
        this.#marked.add(status);
        return [];
      }
      return [suppressionEvent(status, suppression)];
    });
  }

  async #mark(): Promise<void> {
    if (this.#changes(this.#options.clock.wall()).length === 0) return;
    await this.#options.log
      .apply((at, event) => ({
        change: { events: this.#changes(at).map((draft) => event(draft)) },
        result: undefined,
      }))
      .catch(() => undefined); // reported by the log; the next turn tries again
  }

  /** Removes silences that expired long ago. */
  async #clean(): Promise<void> {
    if (!this.#silences.all().some((silence) => isOld(silence, this.#options.clock.wall()))) return;
    await this.#options.log
      .apply((at) => ({
        change: {
          silences: this.#silences
            .all()
            .filter((silence) => isOld(silence, at))
            .map(({ id, draft }) =>
              this.#silences.next({ id, change: 'deleted', draft, expected: null, actor: null }, at),
            ),
        },
        result: undefined,
      }))
      .catch(() => undefined);
  }

  #known(id: string): Version<SilenceDraft> {
    const silence = this.#silences.get(id);
    if (silence === undefined) throw refusal('not-found', `no silence has the id "${id}"`);
    return silence;
  }

  /** The versions that an edit creates. The first one is what the user asked for. */
  #edited(
    { id, draft: given, expected, actor }: SilenceEdit,
    at: Ms,
  ): [Version<SilenceDraft>, ...Version<SilenceDraft>[]] {
    checkSpan(given, at);
    const before = id === null ? null : this.#known(id);
    const draft = { ...given, title: given.title ?? before?.draft.title }; // clients of Alertmanager don't know it
    const next = (change: 'created' | 'edited', of: string, content: SilenceDraft, seen: number | null) =>
      this.#silences.next({ id: of, change, draft: content, expected: seen, actor }, at);
    if (before !== null && keepsPast(before.draft, draft, at))
      return [next('edited', before.id, draft, expected)];
    if (this.#silences.all().length >= MAX_SILENCES)
      throw refusal('too-large', `there are ${MAX_SILENCES} silences already, including expired ones`);
    const created = next('created', randomUUID(), { ...draft, startsAt: Math.max(draft.startsAt, at) }, null);
    if (before === null) return [created];
    const ended = next('edited', before.id, endedAt(before.draft, at), expected);
    return silenceState(before.draft, at) === 'expired' ? [created] : [created, ended];
  }
}
