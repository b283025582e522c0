import { iso, textDto } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Event } from '#lib/model/event.ts';

import type { EventDto } from './schema.ts';

export const eventDto = (event: Event, lang: Lang): EventDto => {
  const { status: _status, alerts: _alerts, ...brief } = event.detail; // long, and the API has them elsewhere
  const shown = event.kind.startsWith('notification.') ? event.detail : brief; // with the receiver's HTTP status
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
