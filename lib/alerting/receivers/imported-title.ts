import { shorten } from '#lib/model/strings/shorten.ts';

import { placesOf } from '../notice/alert-wording.ts';
import type { WebhookPayload } from '../notify/payload.ts';

const MAX_NAMES = 3;
const MAX_NAME = 100;

/**
 * The title for a receiver of an `alertmanager.yml`, such as `[FIRING:2] NodeDown, DiskFull (kv, kv-1)`: how many alerts
 * fire (`2+` if the message has no room for all), their names, and the cluster and node that they share.
 */
export const importedTitle = ({
  status,
  alerts,
  truncatedAlerts,
  commonLabels,
  commonAnnotations,
}: WebhookPayload): string => {
  const firing = alerts.filter((alert) => alert.status === 'firing').length;
  const names = [...new Set(alerts.map(({ labels }) => labels.alertname ?? 'alert'))];
  const shown = names.slice(0, MAX_NAMES).map((name) => shorten(name, MAX_NAME));
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  const count = status === 'firing' ? `:${firing}${truncatedAlerts > 0 ? '+' : ''}` : '';
  const place = placesOf(commonLabels, commonAnnotations).join(', ');
  return `[${status.toUpperCase()}${count}] ${shown.join(', ')}${more}${place === '' ? '' : ` (${place})`}`;
};
