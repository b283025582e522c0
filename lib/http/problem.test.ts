import assert from 'node:assert/strict';
import { test } from 'node:test';

import { refusal } from '#lib/model/refusal.ts';

import { Problem, problemOf } from './problem.ts';
import { respond } from './route.ts';

test('the status of an error tells clients whose fault it is, and whether to try again', async () => {
  for (const [cause, status, code, retryAfter] of [
    [new Problem('not-found', 'no'), 404, 'not-found', null],
    [refusal('version-mismatch', 'no'), 412, 'version-mismatch', null], // from another thread
    [refusal('deadline', 'no'), 503, 'unavailable', '10'],
    [refusal('thread-dead', 'no'), 503, 'unavailable', '10'],
    [refusal('EBADF', 'no'), 500, 'internal', null],
    [refusal('constructor', 'no'), 500, 'internal', null],
    [new TypeError('no'), 500, 'internal', null],
    ['no', 500, 'internal', null],
  ] as const) {
    const response = await respond(() => Promise.reject(cause));
    assert.deepEqual(
      [response.status, response.headers.get('retry-after'), await response.json()],
      [status, retryAfter, { code, message: 'no' }],
    );
  }
});

test('an error points to the field and the place in its text, and never shows a stack', () => {
  const place = { line: 2, column: 5, text: 'private' };
  assert.deepEqual(problemOf(new Problem('bad-request', 'unknown function', 'expr', place)).body, {
    code: 'bad-request',
    message: 'unknown function',
    field: 'expr',
    line: 2,
    column: 5,
  });
});

test('a failing disk is named, without its paths, with a status that senders retry', () => {
  for (const [text, says] of [
    ["ENOSPC: no space left on device, open '/data/a'", /disk is full; free/],
    ['database or disk is full', /disk is full; free/],
    ["EROFS: read-only file system, open '/data/a'", /read-only; make it writable and try again$/],
  ] as const) {
    const { status, body } = problemOf(new Error(text));
    assert.equal(status, 503);
    assert.match(body.message, says);
  }
});
