import { iso, textDto } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { withoutLabel } from '#lib/messages/message.ts';
import type { Event } from '#lib/model/event.ts';

import type { Summary } from '../projection.ts';
import type { EventDto, SummaryDto } from './schema.ts';

export const eventDto = (event: Event, lang: Lang): EventDto => {
  const { status: _status, alerts: _alerts, ...brief } = event.detail; // long, and the API has them elsewhere
  const ofOthers = event.kind === 'evidence.found' ? {} : brief; // only its incident shows that
  const shown = event.kind.startsWith('notification.') ? event.detail : ofOthers; // with the receiver's HTTP status
  return {
    id: event.id,
    key: event.key,
    at: iso(event.at),
    kind: event.kind,
    severity: event.severity,
    monitor: event.monitor,
    actor: event.actor,
    cluster: event.cluster,
    node: event.node,
    title: textDto(event.title, lang),
    detail: structuredClone(shown) as EventDto['detail'], // readonly JSON to plain JSON
  };
};

export const summaryDto = ({ title, impact, cause, next, subjects }: Summary, lang: Lang): SummaryDto => ({
  title: textDto(title, lang),
  impact: impact.map((text) => textDto(text, lang)),
  cause: cause.map((text) => textDto(text, lang)),
  next: next && textDto(withoutLabel(next), lang),
  subjects: [...subjects],
});
