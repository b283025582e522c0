import type { IncidentStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { ServiceFailure, ServiceName } from '#lib/model/service.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Ms } from '#lib/model/time.ts';

import { subjectsOf } from './sentences.ts';

const nameOf = (id: string): string => id.slice(id.lastIndexOf('/') + 1);
const namesOf = (all: readonly ServiceName[]): string => listed(all.map(({ name }) => name));

/** The present of a service whose alert fires. @param failure undefined: its calls aren't measured any more */
export const serviceSummary = (id: string, since: Ms, failure: ServiceFailure | undefined): Summary => {
  const service = nameOf(id);
  const sinceAt = new Date(since).toISOString();
  const { affected = [], failingCallees = [] } = failure ?? {};
  const subjects = subjectsOf('service', [
    { id, name: service },
    ...new Set([...affected, ...failingCallees]),
  ]);
  const began = [message('service.began', { service, sinceAt })];
  if (failure === undefined)
    return {
      title: message('service.unknown', { service }),
      impact: [message('service.unmeasured')],
      cause: began,
      next: message('next.service-metrics', { service }),
      subjects,
    };
  const { errorRatio: share, isTcp, replicas } = failure;
  if (share === 0)
    return {
      title: message('service.recovering', { service }),
      impact: [],
      cause: began,
      next: null,
      subjects,
    };
  const unit = isTcp ? 'connections' : 'requests';
  return {
    title: message('service.failing', { service, unit }),
    impact: [
      message('service.share', { share, unit }),
      ...(affected.length === 0 ? [] : [message('service.affected', { services: namesOf(affected) })]),
    ],
    cause: [
      failingCallees.length === 0
        ? message('service.origin', { service, sinceAt })
        : message('service.with-callees', { service, sinceAt, services: namesOf(failingCallees) }),
      ...(replicas === null ? [] : [message('services.missing', { name: service, ...replicas })]),
    ],
    next: message(replicas === null ? 'next.service' : 'next.service-pods', { service }),
    subjects,
  };
};

/** The whole incident of a service, once it has ended. */
export const pastServiceSummary = (id: string, { since, worst }: IncidentStatus): Summary => {
  const service = nameOf(id);
  const services = worst?.news.map(({ params }) => params.services).find((each) => each !== undefined);
  return {
    title: message('service.failed', { service }),
    impact: [
      ...(worst === undefined ? [] : [message('service.worst-share', { share: worst.weight })]),
      ...(typeof services === 'string' ? [message('service.were-affected', { services })] : []),
    ],
    cause: [message('service.began', { service, sinceAt: new Date(since).toISOString() })],
    next: null,
    subjects: subjectsOf('service', [{ id, name: service }]),
  };
};
