import assert from 'node:assert/strict';
import { test } from 'node:test';

import { faultIn, faultWordsIn } from './stated-fault.ts';

test('knows a fault by the words of any system, and again by its own words for it', () => {
  const bodies = {
    '{"initialized":true,"sealed":true,"standby":true}': 'sealed',
    '{"errors":["Vault is sealed"]}': 'sealed',
    'raft apply failed: write /data/raft.db: no space left on device': 'disk-full',
    'could not extend file "base/5/1": No space left on device': 'disk-full',
    'EROFS: read-only file system, open': 'disk-failed',
    'ERR max number of clients reached': 'connection-limit',
    'sorry, too many clients already': 'connection-limit',
  };
  for (const [body, fault] of Object.entries(bodies))
    assert.deepEqual([faultIn(body), faultIn(`answered 500: ${faultWordsIn(body)}`)], [fault, fault], body);
  assert.equal(faultIn('10.0.0.1:8200: certificate has expired'), 'certificate-expired');
});

test('doesn’t take a fault of Quorate, or a healthy response, for one of a member', () => {
  for (const error of [
    '{"initialized":true,"sealed":false}',
    'sslv3 alert certificate expired (SSL alert number 45)',
    'too many connections for role "quorate"',
    'EMFILE: too many open files, open',
  ])
    assert.equal(faultIn(error), undefined, error);
});

test('repeats nothing else of a body', () => {
  assert.equal(faultWordsIn('write /secret/path: no space left on device'), 'no space left on device');
});
