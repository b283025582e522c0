import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';

import en from '#lib/messages/en.json' with { type: 'json' };
import { createTranslator } from '#lib/messages/translator.ts';
import zh from '#lib/messages/zh.json' with { type: 'json' };

import { incidentMarkdown } from './incident-markdown.ts';

const at = (second: number): string => new Date(2026, 10, 23, 9, 5, second).toISOString();
const text = (code: string, params: Record<string, string | number> = {}) => ({ code, params, text: '' });
const event = (second: number, kind: 'node.down' | 'annotation' | 'role.changed', title: object) => ({
  id: String(second),
  key: String(second),
  at: at(second),
  kind,
  severity: 'info' as const,
  monitor: 'm',
  actor: kind === 'annotation' ? 'ann' : null,
  cluster: 'kv',
  node: null,
  title: { ...text(''), ...title },
  detail: {},
  isMinor: kind === 'role.changed',
});
const INCIDENT: IncidentPageDto = {
  id: '7',
  state: 'closed',
  severity: 'warning',
  since: at(0),
  endedAt: at(42),
  clusters: [{ id: 'kv', name: 'kv' }],
  nodes: ['kv-1'],
  title: text('headline.was-degraded', { name: 'kv' }),
  summary: {
    title: text('past.degraded', { names: 'kv', count: 1, ms: 42_000 }),
    impact: [],
    cause: [text('past.down', { nodes: 'kv-1', sinceAt: at(0) })],
    next: null,
    subjects: [],
  },
  worstAt: at(1),
  notifiedAt: at(31),
  acknowledgedAt: at(38),
  news: [text('incident.nodes', { nodes: 'kv-1', count: 1, sinceAt: at(0) })],
  next: null,
  correction: null,
  owner: 'ann',
  partOf: null,
  at: at(59),
  explanation: null,
  causes: [],
  history: [
    event(1, 'node.down', text('incident.nodes', { nodes: 'kv-1', count: 1, sinceAt: at(0) })),
    event(2, 'role.changed', text('incident.changed', { id: '7' })),
    event(9, 'annotation', text('incident.note', { note: 'Replaced\nthe disk' })),
  ],
  isHistoryCut: false,
  expiredUntil: null,
  haveNotesExpired: false,
  alerts: [],
  evidence: [],
  impacts: [
    {
      cluster: 'kv',
      name: 'kv',
      leaderlessMs: 2600,
      lostMs: 0,
      partlyLostMs: 0,
      atRiskMs: 0,
      degradedMs: 42_000,
      elections: 1,
    },
  ],
};
const written = (lang: 'en' | 'zh', changes: Partial<IncidentPageDto> = {}) =>
  incidentMarkdown(
    { ...INCIDENT, ...changes },
    {
      lang,
      translatorFor: (day) => createTranslator(lang, { en, zh }[lang], day),
      zone: 'Europe/Berlin',
      url: 'http://q/incidents/7',
    },
  ).replaceAll('\u00a0', ' ');

test('writes an incident as Markdown with its facts, impact and notes, but without minor events', () => {
  const markdown = written('en');
  assert.match(
    markdown,
    /^# Incident 7\n\nkv was degraded for 42 s\.\n\n- \*\*Cause\*\*: kv-1 went down at 09:05:00\.\n/,
  );
  assert.match(
    markdown,
    /Started.*09:05:00\n.*Notified.*09:05:31\n.*Acknowledged.*09:05:38\n.*Recovered.*09:05:42\n/,
  );
  assert.match(markdown, /\*\*Duration\*\*: 42 s\n- \*\*Owner\*\*: ann/);
  assert.match(markdown, /\*\*Cluster\*\*: kv: Without a leader 2\.6 s, Degraded 42 s/);
  assert.match(
    markdown,
    /- 09:05:01 kv-1 has been down since 09:05:00\.\n- 09:05:09 Replaced\n {2}the disk \(ann\)/,
  );
  assert.doesNotMatch(markdown, /changed/);
  assert.match(markdown, /Times are in Europe\/Berlin\. http:\/\/q\/incidents\/7$/);
  assert.match(written('zh'), /^# 事故 7\n/);
});

test('writes what is known of an incident that goes on, and nothing about clusters that it didn’t affect', () => {
  const [impact] = INCIDENT.impacts;
  assert.ok(impact !== undefined);
  const markdown = written('en', {
    state: 'open',
    endedAt: null,
    owner: '![x](y) <b>',
    acknowledgedAt: null,
    impacts: [{ ...impact, leaderlessMs: 0, degradedMs: 0 }],
  });
  assert.match(markdown, /\*\*Duration\*\*: 59 s\n/, 'until the time of the page');
  assert.ok(markdown.includes(String.raw`!\[x\](y) \<b>`));
  assert.doesNotMatch(markdown, /Cluster|Recovered|09:05:38/);
});
