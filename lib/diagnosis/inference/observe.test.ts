import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createJudgedView } from '#lib/consensus/testdata/judged-view.ts';
import { renderText } from '#lib/messages/render.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';

import { keyOf } from './cause.ts';
import { diagnose } from './diagnose.ts';
import type { Diagnosis } from './diagnose.ts';
import { scopeOf } from './gather.ts';
import { inferencesOf } from './sentences.ts';
import { NO_MEMORY, observe } from './observe.ts';
import type { ObservedNode } from './observe.ts';
import type { ProbeSeen } from './snapshot.ts';

const IDS = ['kv-1', 'kv-2', 'kv-3', 'kv-4', 'kv-5'];
const START = new Date(2026, 10, 23, 6, 6, 0).getTime();
const BROKEN_AT = 11;

/** What the members of a group report and whether they respond, second by second. */
interface Scenario {
  readonly leader: (second: number) => string | null;
  readonly isDead: (node: string, second: number) => boolean;
  readonly hears: (node: string, peer: string, second: number) => boolean;
  readonly incarnation?: (node: string, second: number) => string;
}

const measures = {
  clockOffset: null,
  cpuShare: null,
  wasKilledForMemory: null,
};
const ok: ProbeSeen = { outcome: 'ok', error: null };
const refused: ProbeSeen = { outcome: 'refused', error: 'ECONNREFUSED' };

const observedNode = (id: string, second: number, { isDead, incarnation }: Scenario): ObservedNode => {
  const silentSeconds = isDead(id, second) ? second - BROKEN_AT + 1 : 0;
  return {
    id,
    host: `host-${id.at(-1)}`,
    rack: null,
    zone: null,
    probes: Array.from({ length: 20 }, (_, i) => second - 19 + i).map((then) => ({
      ...(isDead(id, then) ? refused : ok),
      at: START + then * 1000,
    })),
    isMaintained: false,
    isSlow: false,
    phi: silentSeconds * 2,
    downLimit: 6,
    silentMs: silentSeconds * 1000,
    accepts: null,
    hostAnswers: true,
    isRebooted: null,
    workedWhileSilent: null,
    incarnation: incarnation?.(id, second) ?? 'first',
    measures,
    symptoms: [],
  };
};

/** Feeds the members' reports of a scenario to the cluster view, and runs a diagnosis every two seconds. */
const play = (
  scenario: Scenario,
  seconds: number,
): { readonly causes: string[]; readonly headline: string } => {
  const view = createJudgedView({
    id: 'kv',
    name: 'kv',
    system: 'raft',
    protocol: 'raft',
    termKind: 'term',
    leadership: 'named',
    electionTimeoutMs: 1000,
    staleMs: { status: 1500 },
    peerSilenceMs: 0,
    members: IDS.map((node) => ({ node, zone: null, address: null, names: [] })),
    restored: null,
  });
  let memory = NO_MEMORY;
  let diagnosis: Diagnosis = [];
  let headline = '';
  for (let second = 1; second <= seconds; second++) {
    const at = START + second * 1000;
    const leader = scenario.leader(second);
    for (const node of IDS.filter((id) => !scenario.isDead(id, second)))
      view.read({
        node,
        endpoint: 'status',
        sentAt: at - 2,
        observedAt: at,
        error: null,
        isDenied: false,
        fields: {
          role: leader === node ? 'leader' : 'follower',
          term: leader === 'kv-1' ? 7 : 8,
          leader,
          voters: IDS,
          commitIndex: second,
          appliedIndex: second,
          lastIndex: second,
          peers: IDS.filter((id) => id !== node).map((id) => ({
            id,
            up: scenario.hears(node, id, second),
            lastHeardMs: null,
            rttMs: null,
            rtts: null,
          })),
        },
      });
    const stateOf = (id: string): NodeState => (scenario.isDead(id, second) ? 'down' : 'up');
    const snapshot = view.evaluate(at, (id) => ({ state: stateOf(id), withheld: false }));
    if (second % 2 !== 0) continue;
    const observed = observe(
      memory,
      {
        monitor: { id: 'M', canaryAnswers: true, isDelayed: false },
        id: 'kv',
        nodes: IDS.map((id) => observedNode(id, second, scenario)),
        snapshot,
        electionTimeoutMs: 1000,
        peerSilenceMs: 0,
        fullDisks: [],
      },
      at,
    );
    memory = observed.memory;
    ({ diagnosis } = diagnose(diagnosis, [observed.snapshot], at));
    const scope = scopeOf([observed.snapshot]);
    headline = inferencesOf(diagnosis, { scope, nameOf: (node) => node })
      .flatMap(({ why, next }) => [why, next ?? []].flat().map((text) => renderText(text, 'en')))
      .join(' ');
  }
  return {
    causes: diagnosis.filter(({ isConfirmed }) => isConfirmed).map(({ cause }) => keyOf(cause)),
    headline,
  };
};

test('diagnoses a killed leader from member reports', () => {
  const isDead = (node: string, second: number): boolean => node === 'kv-1' && second >= BROKEN_AT;
  const killed: Scenario = {
    leader: (second) => (second < BROKEN_AT ? 'kv-1' : second < BROKEN_AT + 2 ? null : 'kv-5'),
    isDead,
    hears: (_node, peer, second) => !isDead(peer, second),
  };
  const { causes, headline } = play(killed, 16);
  assert.deepEqual(causes, ['process-gone kv-1']);
  assert.equal(
    headline,
    'kv-1 has been down since 06:06:10 (connection refused). Next: restart kv-1 on host-1, and look in the log for the reason.',
  );
});

test('diagnoses two members that cannot hear each other from member reports', () => {
  const cut: Scenario = {
    leader: () => 'kv-1',
    isDead: () => false,
    hears: (node, peer, second) =>
      second < BROKEN_AT || ![node, peer].every((id) => id === 'kv-2' || id === 'kv-4'),
  };
  assert.deepEqual(play(cut, 16).causes, ['partition kv-2 kv-4']);
});

test('detects a restart when the incarnation of a process changes', () => {
  const restarted: Scenario = {
    leader: () => 'kv-1',
    isDead: () => false,
    hears: () => true,
    incarnation: (node, second) => (node === 'kv-3' && second >= BROKEN_AT ? 'second' : 'first'),
  };
  assert.deepEqual(play(restarted, 16).causes, ['restart kv-3']);
  assert.deepEqual(play(restarted, 90).causes, [], 'it is no news for ever');
});
