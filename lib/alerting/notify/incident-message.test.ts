import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { createDispatcher } from './dispatch.ts';
import type { RoutedAlert } from './routed-alert.ts';
import type { IsOnCall } from './rotation.ts';
import type { Route } from './route.ts';

const INTERVAL: Ms = 100;
const ROUTE: Route = {
  receiver: 'ops',
  matchers: [],
  groupBy: [],
  byIncident: true,
  groupWaitMs: 0,
  groupIntervalMs: INTERVAL,
  repeatIntervalMs: 10 * INTERVAL,
  continue: false,
  routes: [],
};
const CHAT = {
  kind: 'telegram',
  settings: {},
  sendResolved: true,
  maxAlerts: 0,
  authorization: null,
  timeoutMs: 1,
};
const RECEIVERS = new Map([['ops', { id: 'ops', name: 'ops', integrations: [CHAT] }]]);

/** A group whose alerts are written as `name severity node`. */
const start = (
  route: Partial<Route> = {},
  isOnCall: IsOnCall = () => null,
  incident: string | null = '7',
) => {
  const checks = { isMuted: () => false, acknowledgedUntil: () => 0, isOnCall };
  const dispatcher = createDispatcher([{ ...ROUTE, ...route }], RECEIVERS, [], [], 0, checks);
  let at = 0;
  const alertOf = (id: string, endsAt: Ms | null): RoutedAlert => {
    const [alertname = '', severity = '', node = ''] = id.split(' ');
    const times = { startsAt: at, endsAt, changedAt: at };
    const labels = { alertname, severity, node };
    return { id, labels, annotations: {}, generatorUrl: '', incident: incident ?? undefined, ...times };
  };
  /** Lets a group interval pass. @returns what its message is, if there is one */
  const flush = (isTaken = true): string => {
    const [sent] = dispatcher.flush(at).notifications;
    at += INTERVAL;
    if (sent === undefined) return 'none';
    const message = dispatcher.incidentMessage(sent.group.id, sent.key);
    const post =
      message === null ? undefined : { id: message.postId ?? sent.key, isUpdate: message.postId !== null };
    dispatcher.settled(sent.group.id, sent.key, isTaken, { sentAt: at, post });
    return post === undefined ? 'ordinary' : post.isUpdate ? 'update' : 'new';
  };
  const fire = (id: string, isTaken = true): string => {
    dispatcher.update(alertOf(id, null), at);
    return flush(isTaken);
  };
  const resolve = (id: string): string => {
    dispatcher.update(alertOf(id, at), at);
    return flush();
  };
  return { flush, fire, resolve, decisionOn: (id: string) => dispatcher.decisions(id, at)[0] };
};

test('only what makes an incident worse, and its end, is a new message', () => {
  const { fire, resolve } = start();
  assert.equal(fire('Slow warning a'), 'new');
  assert.equal(fire('Slow warning b'), 'update');
  assert.equal(fire('Down critical a'), 'new', 'more severe');
  assert.equal(fire('Lag warning a'), 'update', 'less severe');
  assert.equal(fire('NoQuorum critical kv'), 'new', 'as severe, but of another kind');
  assert.equal(resolve('NoQuorum critical kv'), 'update');
  assert.equal(resolve('Down critical a'), 'new', 'the worst is over');
  assert.equal(fire('Down critical a'), 'new', 'worse again');
  assert.equal(resolve('Down critical a'), 'new');
  for (const id of ['Lag warning a', 'Slow warning b']) assert.equal(resolve(id), 'update');
  assert.equal(resolve('Slow warning a'), 'ordinary');
});

test('if the message that had to ring is given up, the next one rings', () => {
  const { fire } = start();
  fire('Slow warning a');
  fire('Down critical a', false);
  assert.equal(fire('Down critical b'), 'new');
});

test('updates don’t postpone the repeat, which rings', () => {
  const { fire, flush, decisionOn } = start({ repeatIntervalMs: 3 * INTERVAL });
  assert.deepEqual([fire('Down critical a'), fire('Down critical b')], ['new', 'update']);
  assert.partialDeepStrictEqual(decisionOn('Down critical b'), { isUpdate: true, nextAt: 3 * INTERVAL });
  assert.deepEqual([flush(), flush()], ['none', 'new']);
  assert.partialDeepStrictEqual(decisionOn('Down critical b'), { isUpdate: false, nextAt: 6 * INTERVAL });
});

test('every alert that escalates rings', () => {
  const { fire, flush } = start({ escalateAfterMs: INTERVAL });
  assert.deepEqual([fire('Down critical a'), fire('Down critical b'), flush()], ['none', 'new', 'new']);
});

test('an alert from another receiver’s shift rings', () => {
  const { fire, flush } = start({}, (_receiver, at) => at !== INTERVAL);
  assert.deepEqual([fire('Down critical a'), fire('Down critical b'), flush()], ['new', 'none', 'new']);
  assert.equal(fire('Down critical c'), 'update');
});

test('a group that isn’t an incident’s is never updated', () => {
  for (const { fire } of [start({ byIncident: false }), start({}, undefined, null)])
    assert.deepEqual([fire('Down critical a'), fire('Down critical b')], ['ordinary', 'ordinary']);
});
