import 'server-only';

import { z } from 'zod';

import { live } from '#lib/alerting/api/services.ts';
import { alertSnapshot } from '#lib/alerting/api/snapshot.ts';
import { MatcherError } from '#lib/alerting/notify/matcher.ts';
import type { LabelMatcher } from '#lib/alerting/notify/matcher.ts';
import { iso } from '#lib/http/dto.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { TimeSchema } from '#lib/http/query.ts';
import { parsed } from '#lib/http/request.ts';
import { visible, visibleLabels } from '#lib/messages/visible.ts';
import { matcherText } from '#lib/model/series/matcher-text.ts';
import { LAST_INSTANT } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version } from '#lib/storage/state/state-store.ts';

import type { LiveSilence } from '../service/silences.ts';
import { SILENCE_STATES, silenceMatchers, silenceState } from '../silence.ts';
import type { SilenceDraft } from '../silence.ts';
import type { SilenceDraftSchema, SilenceDto, SilencePreviewDto, SilencesDto } from './schema.ts';

const PREVIEWED = 100;

const silenceDto = ({ id, version, draft, isUnstored }: LiveSilence, at: Ms): SilenceDto => ({
  id,
  version,
  state: silenceState(draft, at),
  matchers: draft.matchers.map(matcherText),
  startsAt: iso(draft.startsAt),
  endsAt: iso(draft.endsAt),
  createdBy: visible(draft.createdBy),
  comment: visible(draft.comment),
  title: visible(draft.title ?? ''),
  ...(isUnstored && { isUnstored }),
  ...(draft.reservation && { reservation: draft.reservation.isReleased ? 'released' : 'held' }),
});

/**
 * Sorts like Alertmanager: active silences by their end, pending ones by their start, expired ones latest first. The start
 * decides a tie, so that the order is the same after a restart.
 */
const inOrder = (at: Ms) => {
  const rank = (draft: SilenceDraft): number => SILENCE_STATES.indexOf(silenceState(draft, at));
  const urgency = (draft: SilenceDraft): Ms =>
    ({ active: draft.endsAt, pending: draft.startsAt, expired: -draft.endsAt })[silenceState(draft, at)];
  return ({ draft: a }: Version<SilenceDraft>, { draft: b }: Version<SilenceDraft>): number =>
    rank(a) - rank(b) || urgency(a) - urgency(b) || a.startsAt - b.startsAt;
};

/** Returns the current silences, or those at a past time, in the order of Alertmanager. */
export const silencesAt = async (at: Ms | null): Promise<readonly LiveSilence[]> => {
  const current = at === null ? await promptOr(live().alerts.silences(), null) : null;
  return (current ?? (await alertSnapshot(live(), at).objects('silences'))).toSorted(
    inOrder(at ?? Date.now()),
  );
};

export const readSilences = async (past: Ms | null): Promise<SilencesDto> => {
  const silences = await silencesAt(past);
  const at = past ?? Date.now();
  return { at: iso(at), silences: silences.map((silence) => silenceDto(silence, at)) };
};

export const readSilence = async (id: string, at: Ms | null): Promise<SilenceDto> => {
  const silence =
    at === null ? await live().alerts.silenceById(id) : (await silencesAt(at)).find((each) => each.id === id);
  if (silence == null) throw new Problem('not-found', `no silence has the id "${id}"`);
  return silenceDto(silence, at ?? Date.now());
};

/** Parses the matchers of a silence. @throws Problem `bad-matcher` */
export const matchersOf = (texts: readonly string[]): LabelMatcher[] => {
  try {
    return silenceMatchers(texts);
  } catch (cause) {
    if (cause instanceof MatcherError) throw new Problem('bad-matcher', cause.message, 'matchers');
    throw cause;
  }
};

/**
 * The end that a request names as a time or as a duration; null: it names none.
 * @param from when the duration starts
 * @param field the name of the time in the request
 * @throws Problem if it names both, or an end that is no date
 */
export const endOf = (end: Ms | undefined, forMs: Ms | undefined, from: Ms, field: string): Ms | null => {
  if (end !== undefined && forMs !== undefined)
    throw new Problem('bad-request', `give either ${field} or forMs, not both`, 'forMs');
  const at = forMs === undefined ? end : from + forMs;
  if (at !== undefined && at > LAST_INSTANT)
    throw new Problem(
      'bad-request',
      'the end must be before the year 10000',
      end === undefined ? 'forMs' : field,
    );
  return at ?? null;
};

const SpanSchema = z.object({ startsAt: TimeSchema.optional(), endsAt: TimeSchema.optional() });

/**
 * Creates or edits a silence.
 * @param id null for a new one
 */
export const saveSilence = async (
  id: string | null,
  { matchers, createdBy, comment, title, startsAt, endsAt, forMs }: z.output<typeof SilenceDraftSchema>,
  expected: number | null,
): Promise<SilenceDto> => {
  const span = parsed(SpanSchema, { startsAt, endsAt }, 'body');
  const before = id === null ? null : await live().alerts.silenceById(id);
  const start = span.startsAt ?? before?.draft.startsAt ?? Date.now();
  const end = endOf(span.endsAt, forMs, Math.max(start, Date.now()), 'endsAt');
  if (end === null)
    throw new Problem('bad-request', 'a silence needs an end; give endsAt or forMs', 'endsAt');
  const draft = {
    matchers: matchersOf(matchers),
    startsAt: start,
    endsAt: end,
    createdBy,
    comment,
    title,
  };
  return readSilence(await live().alerts.silence({ id, draft, expected, actor: createdBy }), null);
};

export const expireSilence = async (id: string, expected: number | null): Promise<undefined> => {
  await live().alerts.expire({ id, expected, actor: actor() });
};

export const previewSilence = async (texts: readonly string[]): Promise<SilencePreviewDto> => {
  const alerts = await live().alerts.selected(matchersOf(texts));
  return {
    count: alerts.length,
    alerts: alerts.slice(0, PREVIEWED).map(({ id, rule, labels, severity, state }) => ({
      id,
      rule: visible(rule),
      labels: visibleLabels(labels),
      severity,
      state,
    })),
  };
};
