import { z } from 'zod';

import type { ExplanationDto, IncidentPageDto } from '#lib/incidents/api/schema.ts';

import type { Fields } from '../answer.ts';
import { alertRow, eventRow, incidentRow } from './rows.ts';
import { tool } from './tool.ts';

const MAX_ANSWERS = 5;

const diagnosisOf = ({ cause, certainty, hypotheses, evidence, nextProbe }: ExplanationDto): Fields => ({
  cause: cause.text,
  certainty,
  hypotheses: hypotheses.map((each) => ({
    cause: each.cause.text,
    percent: Math.round(100 * each.share),
  })),
  observations: evidence.map(({ text, observer }) => ({ text: text.text, observer })),
  nextCheck: nextProbe && { text: nextProbe.text.text, command: nextProbe.command },
});

/** The most telling look, with what bears on the incident first. */
const evidenceOf = (evidence: IncidentPageDto['evidence'][number]): Fields => {
  const { cluster, looks, best, quotes, unlogged, changes, differences, succession } = evidence;
  const answers = (looks[best]?.answers ?? []).toSorted(
    (a, b) => Number(b.isTelling ?? 0) - Number(a.isTelling ?? 0),
  );
  return {
    cluster,
    failover: succession,
    newLogLines: quotes.map(({ node, firstAt, count, line, isOld }) => ({
      node,
      firstAt,
      count,
      line,
      isOld,
    })),
    membersWithoutLog: unlogged,
    changes: changes.map(({ after: _after, ...change }) => change),
    differingSettings: differences,
    inspectedAt: looks[best]?.at,
    inspections: answers.slice(0, MAX_ANSWERS).map(({ node, inspection, table, error, grant }) => ({
      node,
      inspection,
      columns: table?.columns.join(' | '),
      rows: table?.rows.map((cells, i) => '> '.repeat(table.depths?.[i] ?? 0) + cells.join(' | ')),
      error,
      grant,
    })),
  };
};

/** What follows the head of an incident, one field for each section. `answerText` bounds and marks them all. */
const sectionsOf = (incident: IncidentPageDto): Fields => ({
  causes: incident.causes.map(({ at, text }) => ({ at, text: text.text })),
  evidence: incident.evidence.map(evidenceOf),
  diagnosis: incident.explanation && diagnosisOf(incident.explanation),
  impacts: incident.impacts.map(({ name: _name, ...impact }) => impact),
  alerts: incident.alerts.map(alertRow),
  history: incident.history
    .filter(({ isMinor }) => !isMinor)
    .toReversed()
    .map(eventRow),
});

const NO_NUMBER = 'give the number of an incident, such as "12"';

export const incidentTool = tool({
  name: 'get_incident',
  title: 'An incident with its evidence',
  description:
    'One incident: what failed, its evidence (new log lines, changes, and inspections, in which "> " marks a session that waits for the one above), the diagnosis, the impact, the alerts, and the history with notes (newest first).',
  input: {
    incident: z
      .union([z.string().regex(/^\d{1,15}$/, NO_NUMBER), z.int().min(1, NO_NUMBER)], NO_NUMBER)
      .describe('Its number, as whats_wrong and get_cluster list it.'),
  },
  run: async ({ incident: id }, caller) => {
    const incident = await caller.read<IncidentPageDto>(`/api/incidents/${id}`, { brief: 1 });
    return {
      data: {
        ...incidentRow(incident, caller),
        nodes: incident.nodes,
        correction: incident.correction?.text,
        partOf: incident.partOf,
        ...sectionsOf(incident),
      },
      hasMore: { history: incident.isHistoryCut },
    };
  },
});
