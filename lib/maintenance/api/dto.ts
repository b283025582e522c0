import { isOverdue } from '#lib/alerting/silences/silence.ts';
import { iso, textDto, textOrNull } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { visible } from '#lib/messages/visible.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ClusterAnswer, Hindered } from '../answer.ts';
import type { StopAnswer } from '../ok-to-stop.ts';
import type { ListedMaintenance } from '../service/reservations.ts';
import type { ClusterAnswerDto, HinderedDto, MaintenanceDto, StopAnswerDto } from './schema.ts';

export const hinderedDto = ({ node, obstacle }: Hindered, lang: Lang): HinderedDto => ({
  node,
  obstacle,
  why: textDto(message(`stop.node.${obstacle}`, { node }), lang),
});

export const clusterAnswerDto = (answer: ClusterAnswer, lang: Lang): ClusterAnswerDto => ({
  ...answer,
  reason: textDto(answer.reason, lang),
  assumption: textOrNull(answer.assumption, lang),
  groups: answer.groups && { ...answer.groups, names: answer.groups.names.map(visible) },
  notCounted: answer.notCounted.map((each) => hinderedDto(each, lang)),
});

export const stopAnswerDto = (
  { answer, isPending, nodes, clusters }: StopAnswer,
  lang: Lang,
): StopAnswerDto => ({
  answer,
  ...(isPending && { isPending }),
  nodes,
  clusters: clusters.map((each) => clusterAnswerDto(each, lang)),
});

const stateOf = (maintenance: ListedMaintenance, at: Ms): MaintenanceDto['state'] => {
  const { startsAt, endsAt, reservation } = maintenance;
  if (isOverdue(maintenance, at)) return 'overdue';
  if (at >= endsAt || reservation?.isReleased === true) return 'ended';
  return at < startsAt && reservation === undefined ? 'planned' : 'active';
};

export const maintenanceDto = (maintenance: ListedMaintenance): MaintenanceDto => ({
  id: maintenance.id,
  state: stateOf(maintenance, Date.now()),
  ...(maintenance.reservation?.selection ?? { node: [], host: [], rack: [], zone: [] }),
  nodes: maintenance.nodes,
  startsAt: iso(maintenance.startsAt),
  endsAt: iso(maintenance.endsAt),
  title: visible(maintenance.title ?? ''),
  comment: visible(maintenance.comment),
  createdBy: visible(maintenance.createdBy),
  force: maintenance.reservation?.isForced ?? false,
});
