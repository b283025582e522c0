import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';

import { createFormerLeaders } from './former-leaders.ts';
import type { FormerLeaderOptions } from './former-leaders.ts';

/*
 * Transcripts: a time in seconds, the leader or `-`, and what each member reports:
 *   2  b  a=leader@120 b=leader@100+90    a claims to lead, and its log ends at 120; b's term began after 90
 *   3  b  a=leader@8!7 b=follower     a has committed 7 of its 8 entries
 *   3  b  a                               a doesn't respond
 * Below each line are the events that follow from it.
 */
const play = (transcript: string, options: Partial<FormerLeaderOptions> = {}): string => {
  const former = createFormerLeaders({
    cluster: 'kv',
    rule: 'majority',
    logUnit: 'entry',
    indexPerTerm: false,
    electionTimeoutMs: 1000,
    ...options,
  });
  return transcript
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^\d/.test(line))
    .flatMap((line) => {
      const [seconds, leader = '-', ...words] = line.split(/\s+/);
      const now = Number(seconds) * 1000;
      const members = words.map((word) => {
        const [, node = '', role, lastIndex = null, termStart = null, committed = null] =
          /^(\w)(?:=(\w+)(?:@(\d+))?(?:\+(\d+))?(?:!(\d+))?)?$/.exec(word) ?? assert.fail(word);
        return {
          node,
          role:
            role === 'leader'
              ? ('leader' as const)
              : role === undefined
                ? ('unknown' as const)
                : ('follower' as const),
          lastIndex,
          commitIndex: committed,
          termStart,
          observedAt: role === undefined ? null : now,
        };
      });
      const events = former.follow(leader === '-' ? null : leader, members, now);
      return [line, ...events.map(({ title }) => `  ${renderText(title, 'en')}`)];
    })
    .join('\n');
};

const check = (transcript: string, options?: Partial<FormerLeaderOptions>): void => {
  const expected = transcript
    .trim()
    .split('\n')
    .map((line) => line.replace(/^ {4}/, ''))
    .join('\n');
  assert.equal(play(transcript, options), expected);
};

void test('an isolated Raft leader is reported when it hasn’t noticed its successor, with what the others lack', () => {
  check(`
    1 a a=leader@100 b=follower@100 c=follower@100
    2 - a=leader@120 b=follower@100 c=follower@100
    3 b a=leader@130 b=leader@101 c=follower@101
    3.5 b a=leader@134 b=leader@103 c=follower@102
    4 b a=leader@134 b=leader@104 c=follower@104
      a still claims to lead kv, although b has taken over.
    5 b a=leader@134 b=leader@105 c=follower@105
    6 b a=follower@134 b=leader@106 c=follower@106
      a has at least 31 entries that b never received. They weren’t committed.
    7 b a=follower@107 b=leader@107 c=follower@107
  `);
});

void test('nothing is missing if the new leader has everything', () => {
  check(`
    1 a a=leader@100 b=follower@99
    2 - a b=follower@100
    3 b a b=leader@101
    4 b a b=leader@101
    5 b a=follower@101 b=leader@102
  `);
});

void test('a Redis master that was replaced takes writes until it hears of its successor: they are lost', () => {
  check(
    `
    1 a a=leader@5000 b=follower@4900
    2 - a b=follower@4900
    4 b a b=leader@4900+4901
    5 b a b=leader@4950+4901
      b took over without the last 99 bytes of a’s log. Any writes in them are lost.
    9 b a=leader@7000 b=leader@5200+4901
      a still claims to lead kv, although b has taken over.
    10 b a=follower@5300 b=leader@5300+4901
      b took over without the last 2,099 bytes of a’s log. Any writes in them are lost.
    11 b a=follower@5300 b=leader@5300+4901
  `,
    { rule: 'sentinels', logUnit: 'byte', indexPerTerm: true },
  );
});

void test('a cluster that was restored or set up again has lost committed entries, so nothing is said of them', () => {
  check(`
    1 a a=leader@8000!7999 b=follower@8000
    2 - a b
    3 b a=follower@5 b=leader@5
    4 b a=follower@6 b=leader@6
  `);
});

void test('without the start of the new term, positions of another term aren’t compared', () => {
  check(
    `
    1 a a=leader@900 b=follower@900
    2 b a b=leader@3
    3 b a=follower@3 b=leader@5
  `,
    { indexPerTerm: true },
  );
});

void test('what an earlier leader had is forgotten when its successor is replaced', () => {
  check(`
    1 a a=leader@100 b=follower@100 c=follower@100
    2 b a=follower@100 b=leader@200 c=follower@200
    3 b a=follower@200 b=leader@200 c=follower@200
    4 c a=follower@50 b=follower@50 c=leader@50
    5 c a=follower@50 b=follower@50 c=leader@50
      b has at least 150 entries that c never received. They weren’t committed.
  `);
});

test('the winner of a later term isn’t called a former leader', () => {
  const claim = (node: string, term: string) => ({
    ...{
      node,
      role: 'leader' as const,
      lastIndex: null,
      commitIndex: null,
      termStart: null,
      observedAt: 5000,
    },
    term: { kind: 'term' as const, major: term, minor: null, text: term },
  });
  const eventsFor = (term: string) => {
    const former = createFormerLeaders({
      cluster: 'kv',
      rule: 'majority',
      logUnit: 'entry',
      indexPerTerm: false,
      electionTimeoutMs: 1000,
    });
    former.follow('a', [claim('a', '4')], 0);
    return former.follow(null, [claim('a', '4'), claim('b', term)], 5000).map(({ kind }) => kind);
  };
  assert.deepEqual(['3', '4', '5'].map(eventsFor), [['leader.stale'], [], []]);
});
