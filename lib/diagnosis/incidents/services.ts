import type { AlertStatus, IncidentStatus, Projection } from '#lib/events/projection.ts';
import { FAILING_SHARE, SERVICE_METRICS } from '#lib/model/service.ts';
import type { ServiceFailure } from '#lib/model/service.ts';
import type { Ms } from '#lib/model/time.ts';

import { serviceSummary } from '../summary/service-summary.ts';

type Status = Omit<IncidentStatus, 'correction' | 'owner'>;

/** Each change of a summary is an event, so its error ratio stays until it is off by this part of itself. */
const TOLERANCE = 0.2;

/** The firing alerts of the built-in rule for services and of its copies, silenced or not, by the id of their service. */
export const serviceAlerts = ({ alerts }: Pick<Projection, 'alerts'>): Map<string, AlertStatus> => {
  const found = new Map<string, AlertStatus>();
  for (const alert of alerts.values())
    if (
      alert.expr?.includes(SERVICE_METRICS.caused) === true &&
      alert.state !== 'pending' &&
      alert.labels.service !== undefined
    )
      found.set(alert.labels.service, alert);
  return found;
};

const steadied = (failure: ServiceFailure, { summary }: Status): ServiceFailure => {
  const told = Number(summary?.impact[0]?.params.share);
  return Math.abs(failure.errorRatio - told) < TOLERANCE * told ? { ...failure, errorRatio: told } : failure;
};

/**
 * Updates the incident of a service. It lasts as long as the alert, so the rule's threshold holds for both.
 * @param failure undefined: the state of the service isn't known
 */
export const continuedService = (
  incident: Status & { readonly service: string },
  alert: AlertStatus | undefined,
  failure: ServiceFailure | undefined,
  at: Ms,
): Status => {
  const { service, since, worst, endedAt, severity } = incident;
  if (alert === undefined) {
    // An alert also ends if its rule is changed or disabled.
    const hasRecovered =
      failure !== undefined &&
      failure.errorRatio < Math.max(FAILING_SHARE, (1 - TOLERANCE) * (worst?.weight ?? 0));
    return endedAt === null
      ? {
          ...incident,
          endedAt: at,
          news: worst?.news ?? incident.news,
          isUnmonitored: !hasRecovered || undefined,
        }
      : incident;
  }
  const told = failure && steadied(failure, incident);
  const summary = serviceSummary(service, since, told);
  const news = [summary.title, ...summary.impact];
  const weight = told?.errorRatio ?? 0;
  return {
    ...incident,
    severity: alert.severity === 'critical' ? 'critical' : severity,
    endedAt: null,
    isUnmonitored: undefined,
    summary,
    news,
    next: summary.next,
    worst: weight > (worst?.weight ?? 0) ? { weight, since: at, news } : worst,
  };
};
