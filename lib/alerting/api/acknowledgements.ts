import 'server-only';

import type { z } from 'zod';

import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { TimeSchema } from '#lib/http/query.ts';
import { parsed } from '#lib/http/request.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { matchersFor } from '#lib/model/alerts/silence-matchers.ts';
import type { Ms } from '#lib/model/time.ts';
import { namesBy } from '#lib/model/titles.ts';

import { severityOf } from '../rules/severity-label.ts';
import { endOf } from '../silences/api/silences.ts';
import { silenceMatchers } from '../silences/silence.ts';
import { readAlerts } from './alerts.ts';
import type { AcknowledgeRequestSchema, LinkedAlertsDto, ResponseRequestSchema } from './schema.ts';
import { live } from './services.ts';

const untilOf = ({
  until,
  forMs,
}: Pick<z.output<typeof ResponseRequestSchema>, 'until' | 'forMs'>): Ms | null =>
  endOf(until == null ? undefined : parsed(TimeSchema, until, 'until'), forMs, Date.now(), 'until');

export const acknowledge = ({
  alerts,
  by,
  ...span
}: z.output<typeof AcknowledgeRequestSchema>): Promise<void> =>
  live().alerts.acknowledge({ alerts, by, until: untilOf(span), actor: by ?? actor() });

/** The alerts of a message that still fire, for the link in it. Its token is the only permission that is needed. */
export const readLinkedAlerts = async (token: string, lang: Lang): Promise<LinkedAlertsDto> => {
  const ids = new Set(await live().alerts.linked(token));
  const none = { at: null, state: null, cluster: null, incident: null, cursor: null };
  const { alerts } = await readAlerts({ ...none, lang, limit: ids.size }, ids);
  const { topics } = await live().alerts.noticeOn([...ids], lang);
  const nameOf = namesBy(live().naming().titles);
  return {
    alerts: alerts.map((alert) => ({
      ...alert,
      where: nameOf('subject', alert.subject ?? ''),
    })),
    topics: topics.map(
      ({ severity, title, details, cause = null, next = null, url, isIncident, runbook = null }) => ({
        severity: severityOf({ severity }),
        title,
        details: [...details],
        cause,
        next,
        url,
        isIncident,
        runbook,
      }),
    ),
  };
};

/** Acknowledges or silences the alerts of a message. */
export const respondToAlerts = async (
  token: string,
  { action, by, ...span }: z.output<typeof ResponseRequestSchema>,
): Promise<void> => {
  const { alerts } = await readLinkedAlerts(token, 'en');
  if (alerts.length === 0) throw new Problem('not-found', 'none of these alerts fires any more');
  const end = untilOf(span);
  if (action === 'acknowledge')
    return live().alerts.acknowledge({ alerts: alerts.map(({ id }) => id), by, until: end, actor: by });
  if (end === null) throw new Problem('bad-request', 'a silence needs an end', 'until');
  const matchers = silenceMatchers([matchersFor(alerts).replaceAll('\n', ',')]);
  const draft = { matchers, startsAt: Date.now(), endsAt: end, createdBy: by, comment: '' };
  await live().alerts.silence({ id: null, draft, expected: null, actor: by });
  return undefined;
};
