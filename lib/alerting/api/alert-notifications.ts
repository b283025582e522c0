import 'server-only';

import { eventsIn } from '#lib/events/api/read-events.ts';
import { textDto } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { visible } from '#lib/messages/visible.ts';
import type { Ms } from '#lib/model/time.ts';

import type { AlertNotificationsDto } from './schema.ts';
import { live } from './services.ts';
import type { AlertingServices } from './services.ts';

/**
 * The last attempt to notify each receiver of an alert since it started to fire, up to a past time. What was withheld then
 * isn't recorded.
 */
const attemptsAt = async (
  engine: AlertingServices,
  alert: string,
  at: Ms,
  lang: Lang,
): Promise<AlertNotificationsDto['notifications']> => {
  const { alerts = [] } = await engine.history.projectionAt(at);
  const from = alerts.find(({ id }) => id === alert)?.firedAt ?? null;
  if (from === null) return [];
  const kinds = ['notification.sent', 'notification.failed'];
  const { events } = await eventsIn(engine, { from, to: at, kinds });
  const about = events.filter(({ detail }) => Array.isArray(detail.alerts) && detail.alerts.includes(alert));
  return [...Map.groupBy(about, ({ detail }) => String(detail.receiver))].flatMap(([receiver, [last]]) =>
    last === undefined
      ? []
      : [
          {
            receiver: visible(receiver),
            isSent: last.kind === 'notification.sent',
            texts: [textDto(last.title, lang)],
          },
        ],
  );
};

/** Explains for each receiver why it was or wasn't notified of an alert. */
export const explainNotifications = async (
  alert: string,
  at: Ms | null,
  lang: Lang,
): Promise<AlertNotificationsDto> => {
  const engine = live();
  if (at !== null) return { notifications: await attemptsAt(engine, alert, at, lang) };
  const explained = await engine.alerts.explain(alert);
  return {
    notifications: explained.map(({ receiver, isSent, texts }) => ({
      receiver: visible(receiver),
      isSent,
      texts: texts.map((text) => textDto(text, lang)),
    })),
  };
};
