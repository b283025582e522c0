import { KINDS } from '#lib/consensus/findings/registry.ts';
import { message } from '#lib/messages/message.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

/** Each sentence in the past tense, and those of diagnoses and summaries that it replaces. Findings declare their own. */
const PAST: Partial<Record<MessageCode, readonly MessageCode[]>> = {
  'past.down': ['cause.process-gone', 'incident.nodes'],
  'past.refused': ['cause.process-gone.refused'],
  'past.memory': ['cause.process-gone.memory'],
  'past.unreachable': [
    'cause.host-gone',
    'cause.unreachable',
    'cause.unreachable.host',
    'cause.cut-off',
    'cause.partition.unheard',
  ],
  'past.silent': ['cause.silent', 'incident.nodes.silent'],
  'past.frozen': ['cause.frozen'],
  'past.unstable': ['cause.crash-loop', 'cause.unstable'],
  'past.slow': ['cause.slow', 'cause.overload'],
  'past.failing': ['cause.errors', 'cause.failing', 'cause.rejected'],
  'past.full': ['cause.disk-full'],
  'past.clock': ['cause.clock-skew'],
  'past.tls': ['cause.certificate', 'cause.certificate.expired'],
  'past.dns': ['cause.dns'],
  'past.split': ['cause.partition', 'cause.partition.members', 'cause.one-way'],
  'past.path': ['cause.partition.monitor'],
  'past.place-failed': [
    'summary.place-cause',
    'cause.zone-outage',
    'incident.place',
    'incident.place.silent',
    'verdict.place-gone',
  ],
  'past.address': ['summary.address'],
  'summary.storm': ['summary.storm'],
  'summary.storm-since': ['summary.storm-since'],
  'past.storm-shared': ['summary.storm-shared'],
  'past.churn': ['cause.leader-churn'],
  'past.rivals': ['cause.split-brain'],
  'why.setting-changed': ['why.setting-changed'],
  'past.says': ['why.says'],
  'past.offline': ['monitor.isolated'],
};
const CASES = new Map<string, string>([
  ...Object.entries(PAST).flatMap(([past, codes]) => codes.map((code) => [code, past] as const)),
  ...Object.values(KINDS).flatMap(({ past = {} }) => Object.entries(past)),
]);

/** The sentences of a system's states have no past tense, and say too much to be left out. */
const isOfState = ({ code }: Text): boolean => code.startsWith('state.');

/**
 * The cause of an incident that is over. If it has no past tense, it is quoted.
 * @param foundAt for sentences without a time of their own
 */
export const inThePast = (news: readonly Text[], foundAt: Ms): Text[] => {
  const told = news.flatMap(({ code: present, params }) => {
    const code = CASES.get(present);
    return code === undefined
      ? []
      : { code, params: { sinceAt: new Date(foundAt).toISOString(), count: params.down ?? 1, ...params } };
  });
  // A refusal has its reason in the verdict, which says more than the alarm that comes with it.
  const quoted = told.length === 0 ? news : news.filter((text) => isOfState(text) || 'reason' in text.params);
  return quoted.length === 0 ? told : [message('past.quoted'), ...quoted, ...told];
};
