import { z } from 'zod';

import type { ExplanationDto, IncidentPageDto } from '#lib/incidents/api/schema.ts';

import type { Fields } from '../answer.ts';
import { alertRow, eventRow, incidentRow } from './rows.ts';
import { tool } from './tool.ts';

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

/** What follows the head of an incident, one field for each section. `answerText` bounds and marks them all. */
const sectionsOf = (incident: IncidentPageDto): Fields => ({
  causes: incident.causes.map(({ at, text }) => ({ at, text: text.text })),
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
    'One incident: what failed, the diagnosis with its evidence, the impact, the alerts, and the history with notes (newest first).',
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
