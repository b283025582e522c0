import 'server-only';

import { AlertSchema } from '#lib/alerting/api/schema.ts';
import { iso } from '#lib/http/dto.ts';
import { shortSubject } from '#lib/model/alerts/subject.ts';
import { readTimeline } from '#lib/status/read.ts';

import { frameOf } from './options.ts';
import type { EmbedOptions } from './options.ts';
import type { EmbedOf } from './schema.ts';

type Alert = EmbedOf<'timeline'>['alerts'][number];

const MAX_ALERTS = 50;
const Described = AlertSchema.pick({ rule: true, severity: true, labels: true, state: true });

const isFiring = ({ state }: Alert): boolean => state === 'firing';
const isCritical = (alert: Alert): boolean => isFiring(alert) && alert.severity === 'critical';
const endOf = ({ periods }: Alert): string => periods.at(-1)?.to ?? '';

/** The alerts that fired in the panel's range, resolved and silenced ones included. */
export const readAlertTimeline = async (options: EmbedOptions): Promise<EmbedOf<'timeline'>> => {
  const to = options.at ?? Date.now();
  const at = iso(to);
  const { lanes, hasTooManyAlerts } = await readTimeline({
    from: to - options.rangeMs,
    to,
    cluster: options.cluster,
    node: null,
    kinds: ['alert'],
  });
  const alerts = lanes
    .flatMap(({ subject: id, segments }): Alert[] => {
      const active = segments.filter(({ value }) => value !== 'resolved');
      const last = active.at(-1);
      if (last === undefined || active.every(({ value }) => value === 'pending')) return [];
      const { labels, ...alert } = Described.parse({
        ...last.detail,
        state: last.to === at ? last.value : 'resolved',
      });
      const periods = active.map(({ detail: _detail, ...period }) => period);
      return [{ id, ...alert, subject: shortSubject(labels), periods }];
    })
    .sort(
      (a, b) =>
        Number(isCritical(b)) - Number(isCritical(a)) ||
        Number(isFiring(b)) - Number(isFiring(a)) ||
        endOf(b).localeCompare(endOf(a)),
    );
  return {
    panel: 'timeline',
    ...frameOf(options, at),
    counts: {
      critical: alerts.filter(isCritical).length,
      firing: alerts.filter(isFiring).length,
      total: alerts.length,
    },
    hasTooManyAlerts,
    alerts: alerts.slice(0, MAX_ALERTS),
  };
};
