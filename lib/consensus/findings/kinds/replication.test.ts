import assert from 'node:assert/strict';
import { test } from 'node:test';

import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import { renderText } from '#lib/messages/render.ts';
import { patroni } from '#lib/systems/patroni/patroni.ts';
import { responding } from '#lib/systems/testdata/responses.ts';
import { simulate } from '#lib/systems/testdata/simulate.ts';

const positionAt = (tMs: number): number => 1e9 + 1000 * tMs;

/** Cause and next step for a Patroni whose replica `n3` stops at the time 0. @param feeder the member that streams to it */
const summaryWith = (feeder: number | null, receiver = 'n3'): string => {
  const respond = responding((i, path, tMs) => {
    if (path === '/config') return {};
    if (path !== '/leader') return path === '/liveness' ? {} : undefined;
    const receivers = [...(i === 1 ? ['n2'] : []), ...(i === (tMs < 0 ? 1 : feeder) ? [receiver] : [])];
    const position = positionAt(i === 3 ? Math.min(tMs, 0) : tMs);
    return {
      state: 'running',
      timeline: 1,
      patroni: { name: `n${i}` },
      role: i === 1 ? 'master' : 'replica',
      xlog: i === 1 ? { location: position } : { received_location: position, replayed_location: position },
      replication: receivers.map((name) => ({
        application_name: name,
        state: 'streaming',
        sync_state: 'async',
      })),
    };
  });
  const moments = simulate(patroni, {
    port: 8008,
    endMs: 20_000,
    respond: (member, ...request) => {
      const reply = respond(member, ...request);
      const isRefused = member !== 'n1' && request[0].kind === 'http' && request[0].url.endsWith('/leader');
      return isRefused ? { ...reply, status: 503 } : reply;
    },
  });
  const { cause, next } = clusterSummary(moments.at(-1)?.cluster.status ?? assert.fail(), () => undefined);
  return [...cause, next ?? assert.fail()].map((text) => renderText(text, 'en')).join(' ');
};

test('a replica that nobody streams to isn’t merely lagging', () => {
  assert.match(
    summaryWith(null),
    /^n3 isn’t streaming from any member, and stays behind\. .*patronictl reinit/,
  );
});

test('one that the primary or another replica streams to is never told to start over', () => {
  for (const feeder of [1, 2])
    assert.match(summaryWith(feeder), /^n3 is behind and isn’t catching up.* the cause isn’t known/);
});

test('nor is one that may stream under a name that Quorate doesn’t know', () => {
  assert.match(summaryWith(1, 'standby'), /^n3 is behind and isn’t catching up/);
});
