import { z } from 'zod';

import { checkCommand } from '#lib/diagnosis/inference/check-command.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import { iso, textDto } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Event } from '#lib/model/event.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import type { ExplanationDto } from './schema.ts';

const cause = z.object({
  kind: z.string(),
  subjects: z.array(z.string()),
  others: z.array(z.string()),
  place: z.string().nullable(),
});
const observation = z.object({
  kind: z.string(),
  value: z.string(),
  subject: z.string(),
  observer: z.string(),
  quote: z.string().optional(),
});
/** The output of `diagnosis/inference/ranking`, parsed from JSON. */
const ranking = z.object({
  certainty: z.enum(['certain', 'inferred']),
  alike: z.array(z.string()),
  hypotheses: z.array(
    z.object({
      cause,
      priorDb: z.number(),
      for: z.array(z.number()),
      against: z.array(z.number()),
      scoreDb: z.number(),
      share: z.number(),
    }),
  ),
  evidence: z.array(z.object({ atom: observation, db: z.array(z.number().nullable()) })),
  observations: z.number(),
  nextProbe: z
    .object({ kind: z.string(), subject: z.string(), observer: z.string(), separationDb: z.number() })
    .nullable(),
});

const causeText = ({ kind, subjects, others, place }: z.infer<typeof cause>): Text => ({
  code: `hypothesis.${kind}`,
  params: {
    nodes: subjects.join(', '),
    others: others.join(', '),
    count: subjects.length,
    place: place ?? subjects.join(', '),
  },
});

/**
 * The diagnosis that explains an incident's news and covers the most nodes. Among equals, the latest wins because
 * it has the most evidence. Diagnoses made during the recovery cover only the remaining nodes.
 */
export const explanationOf = (
  { news, endedAt }: IncidentStatus,
  history: readonly Event[],
  urls: ReadonlyMap<NodeId, string>,
  lang: Lang,
): ExplanationDto | null => {
  const all = history.flatMap(({ at, kind, detail }) => {
    const found = kind === 'diagnosis.changed' ? ranking.safeParse(detail.ranking).data : undefined;
    const [first] = found?.hypotheses ?? [];
    if (found === undefined || first === undefined || at > (endedAt ?? Infinity)) return [];
    const subjects = [...first.cause.subjects, ...found.alike];
    const isReported = news.some(({ code }) => `${code}.`.startsWith(`cause.${first.cause.kind}.`));
    return [
      { at, found, cause: { ...first.cause, subjects }, weight: subjects.length + (isReported ? 1000 : 0) },
    ];
  });
  const most = Math.max(...all.map(({ weight }) => weight));
  const best = all.findLast(({ weight }) => weight === most);
  if (best === undefined) return null;
  const { at, found, cause: whole } = best;
  return {
    at: iso(at),
    certainty: found.certainty,
    cause: textDto(causeText(whole), lang),
    alike: found.alike,
    hypotheses: found.hypotheses.map(({ cause: of, ...numbers }) => ({
      ...numbers,
      cause: textDto(causeText(of), lang),
    })),
    evidence: found.evidence.map(({ atom: { kind, value, subject, observer, quote = '' }, db }) => ({
      text: textDto({ code: `evidence.${kind}.${value}`, params: { node: subject, observer, quote } }, lang),
      observer,
      isFromTraces: kind === 'requests',
      db,
    })),
    observations: found.observations,
    nextProbe:
      found.nextProbe === null
        ? null
        : {
            text: textDto(
              {
                code: `probe.${found.nextProbe.kind}`,
                params: { node: found.nextProbe.subject, observer: found.nextProbe.observer },
              },
              lang,
            ),
            command: checkCommand(found.nextProbe.kind, {
              subject: urls.get(found.nextProbe.subject) ?? null,
              observer: urls.get(found.nextProbe.observer) ?? null,
            }),
            separationDb: found.nextProbe.separationDb,
          },
  };
};
