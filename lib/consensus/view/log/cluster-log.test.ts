import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createGroup } from '#lib/consensus/create-group.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { planOf } from '#lib/detection/plan.ts';
import { isMinor } from '#lib/diagnosis/incident-events.ts';
import { renderText } from '#lib/messages/render.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import { NODE_STATES } from '#lib/model/clusters/node.ts';

/*
 * Transcripts of a cluster with members a, b and c. A line is a time in seconds with what the members respond then:
 *   2.0  a:a/7 b:a/7 c:-/8    a and b name a as the leader of term 7; c knows no leader in term 8
 *   3.0  c=down               the failure detector has decided that c is down
 * The indented lines below it are the events in the history of an incident.
 */

const loaded = loadConfig(
  `clusters:
  - name: kv
    system: raft
    members:
      - { node: a, address: 10.0.0.1:1 }
      - { node: b, address: 10.0.0.2:1 }
      - { node: c, address: 10.0.0.3:1 }
`,
  'q.yml',
);
assert.ok(loaded.ok);
const plan = planOf(loaded.config, {
  discovered: new Map(),
  pushed: new Map(),
  without: new Set(),
  found: () => null,
  leader: () => null,
});
const cluster = plan.clusters.get('kv') ?? assert.fail();

const statusOf = (node: string, leader: string, term: string): Uint8Array =>
  Buffer.from(
    JSON.stringify({
      state: leader === node ? 'leader' : leader === '-' ? 'candidate' : 'follower',
      term: Number(term),
      leader: leader === '-' ? '' : leader,
      voters: ['a', 'b', 'c'],
    }),
  );

/** Plays the input lines of a transcript, and returns it with the events that occurred. */
const play = (transcript: string): { readonly log: string; readonly leaderChanges: number } => {
  const group = createGroup(cluster, null, 0);
  const states = new Map<string, { state: NodeState; since: number }>();
  const log: string[] = [];
  for (const line of transcript.split('\n').filter((each) => /^\d/.test(each))) {
    const [seconds = '', ...words] = line.split(/\s+/);
    const at = Number(seconds) * 1000;
    for (const word of words) {
      const [, node = '', leader = '', term = ''] = /^(\w):(.)\/(\d+)$/.exec(word) ?? [];
      const [, decided = '', name] = /^(\w)=(\w+)$/.exec(word) ?? [];
      const state = NODE_STATES.find((each) => each === name);
      if (state !== undefined) states.set(decided, { state, since: at });
      const probe = plan.probes.find(({ key }) => key === `kv/${node}/status`);
      if (probe === undefined) continue;
      const body = statusOf(node, leader, term);
      group.read(probe, {
        ...{ sentAt: at, at, monoAt: at, outcome: 'ok', rttMs: 1, error: null, status: 200 },
        body,
      });
    }
    const drafts = group.evaluate({ mono: at, wall: at }, (node) => ({
      ...(states.get(node) ?? { state: 'up' }),
      withheld: false,
    }));
    log.push(
      line,
      ...drafts.filter((draft) => !isMinor(draft)).map(({ title }) => `  ${renderText(title, 'en')}`),
    );
  }
  return { log: log.join('\n'), leaderChanges: group.leaderChanges() };
};

const unindented = (text: string): string =>
  text
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((line) => line.slice(4))
    .join('\n');

const logs = (title: string, leaderChanges: number, indented: string): void => {
  test(title, () => {
    const transcript = unindented(indented);
    const played = play(transcript);
    assert.equal(played.log, transcript);
    assert.equal(played.leaderChanges, leaderChanges);
  });
};

logs(
  'a leader that dies is lost when it is called down, and its successor needs a majority',
  1,
  `
    0.0  a:a/7 b:a/7 c:a/7
      a was the leader of kv when first seen (term 7).
      kv is healthy.
    1.0  b:a/7 c:a/7 a=suspect
      kv can’t tolerate another failure.
      kv is at risk.
    2.0  b:a/7 c:a/7 a=down
      kv lost its leader a (term 7).
    2.5  b:-/8 c:a/7
    3.0  b:b/8 c:b/8
      b became leader of kv (term 8).
    9.0  a:b/8 b:b/8 c:b/8 a=up
      kv is healthy.
`,
);

logs(
  'a moment without responses is neither the loss of the leader nor an election',
  0,
  `
    0.0  a:a/7 b:a/7 c:a/7
      a was the leader of kv when first seen (term 7).
      kv is healthy.
    2.5  a:a/7
      kv is degraded.
    5.0
    6.0  a:a/7 b:a/7 c:a/7
      kv is healthy.
`,
);

logs(
  'a leader that was elected during a moment without responses replaces the last known one',
  1,
  `
    0.0  a:a/7 b:a/7 c:a/7
      a was the leader of kv when first seen (term 7).
      kv is healthy.
    2.5
      kv is degraded.
    4.0  a:c/8 b:c/8 c:c/8
      kv lost its leader a (term 7).
      c became leader of kv (term 8).
      kv is healthy.
`,
);

logs(
  'a leader that is down is lost, even if too few of the others respond to tell who leads now',
  0,
  `
    0.0  a:a/7 b:a/7 c:a/7
      a was the leader of kv when first seen (term 7).
      kv is healthy.
    2.0  a=down
      kv lost its leader a (term 7).
      kv can’t tolerate another failure.
      kv is at risk.
`,
);

logs(
  'the same leader in a new term was elected again',
  1,
  `
    0.0  a:a/7 b:a/7 c:a/7
      a was the leader of kv when first seen (term 7).
      kv is healthy.
    1.0  a:a/8 b:a/8 c:a/8
      a became leader of kv (term 8).
`,
);

logs(
  'without a majority there is no quorum, whatever the remaining member claims',
  0,
  `
    0.0  a:a/7 b:a/7 c:a/7
      a was the leader of kv when first seen (term 7).
      kv is healthy.
    1.0  a:a/7 b=down c=down
      kv lost its leader a (term 7).
      kv lost quorum.
      kv is unavailable.
    2.0  a:a/7 b:a/7 c:a/7 b=up c=up
      a still leads kv: there was no election (term 7).
      kv regained quorum.
      kv is healthy.
`,
);
