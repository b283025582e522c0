import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lastShown } from '../testdata/last-shown.ts';
import { responding } from '../testdata/responses.ts';

import { mongodb } from './mongodb.ts';
import { lastErrorIn } from './states.ts';

interface Story {
  readonly locked?: number;
  /** What n3 adds to its own entry in its status, and to the whole. */
  readonly own?: object;
  readonly status?: object;
}

const shown = ({ locked, own, status }: Story) =>
  lastShown(mongodb, {
    port: 27_017,
    endMs: 30_000,
    settings: { basic_auth: { username: 'quorate', password: 'secret' } },
    respond: responding((i, request, tMs) => {
      if (request === 'currentOp') return i === locked && tMs > 0 ? { fsyncLock: true } : {};
      const self = { name: `n${i}`, self: true, stateStr: i === 1 ? 'PRIMARY' : 'SECONDARY' };
      if (request === 'replSetGetStatus')
        return i === 3 ? { members: [{ ...self, ...own }], ...status } : { members: [self] };
      const roles = { isWritablePrimary: i === 1, secondary: i > 1 };
      return { setName: 'rs', me: `n${i}`, primary: 'n1', hosts: ['n1', 'n2', 'n3'], ...roles };
    }),
  });

test('a lock stops writes on the primary, and only costs the margin on a secondary', () => {
  const [primary, secondary] = [shown({ locked: 1 }), shown({ locked: 3 })];
  assert.deepEqual([primary.level, secondary.level, shown({}).level], ['lost', 'at-risk', 'healthy']);
  assert.match(primary.said, /^n1 is locked against writes.* db.fsyncUnlock\(\) on n1/);
});

test('a member that is too stale isn’t told to leave its maintenance mode', () => {
  const own = { stateStr: 'RECOVERING', maintenanceMode: 1 };
  assert.match(shown({ own }).said, /^n3 is in maintenance mode.* replSetMaintenance/);
  assert.match(shown({ own, status: { tooStale: true } }).said, /^n3 is further behind.* initial sync/);
});

test('errors lose what changes with each attempt, and a message that no longer holds is left out', () => {
  const errorOf = (member: object) =>
    lastErrorIn({ kind: 'json', value: { members: [{ name: 'b', ...member }] } });
  assert.deepEqual(
    [
      'Error connecting to b (10.0.0.2:27017) :: caused by :: Connection refused',
      'Request 481 timed out, deadline was 2027-01-04T01:00:00.000Z, op was RemoteCommand 481',
      'Couldn’t get a connection within the time limit of 499ms',
    ].map((lastHeartbeatMessage) => errorOf({ lastHeartbeatMessage })),
    ['Connection refused', 'Request timed out', 'Couldn’t get a connection within the time limit'].map(
      (error) => `heartbeat to b: ${error}`,
    ),
  );
  const infoMessage = 'Could not find member to sync from';
  assert.deepEqual(
    ['SECONDARY', 'PRIMARY'].map((stateStr) => errorOf({ self: true, stateStr, infoMessage })),
    [infoMessage, null],
  );
});

test('a member that has won the election, but takes no writes yet, is the cause', () => {
  const { said } = lastShown(mongodb, {
    port: 27_017,
    endMs: 30_000,
    killed: { n1: 0 },
    respond: responding((i, _request, tMs) => ({
      ...{ setName: 'rs', me: `n${i}`, primary: tMs < 10_000 ? 'n1' : 'n2', hosts: ['n1', 'n2', 'n3'] },
      ...{ isWritablePrimary: i === 1, secondary: i > 1 },
    })),
  });
  assert.match(said, /^n2 was chosen as the primary.* read the log of n2/);
});
