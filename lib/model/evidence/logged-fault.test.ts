import assert from 'node:assert/strict';
import { test } from 'node:test';

import { faultInLine } from './logged-fault.ts';

test('a line names the most telling of its faults', () => {
  for (const [line, fault] of [
    ['PANIC:  could not write to file "pg_wal/xlogtemp.7": No space left on device', 'disk-full'],
    ['java.lang.OutOfMemoryError: Java heap space', 'out-of-memory'],
    [
      'panic: tocommit(5) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?',
      'files-lost',
    ],
    ['FATAL:  could not open file "global/pg_control": Permission denied', 'files-denied'],
    ['FATAL:  configuration file "/etc/pg/postgresql.conf" contains errors', 'setting-rejected'],
    ['listen tcp 10.0.0.1:2380: bind: address already in use', 'port-taken'],
    ['failed to heartbeat: dial tcp 10.0.0.2:8300: i/o timeout', 'peer-unreachable'],
    ['panic: runtime error: index out of range', 'crashed'],
  ])
    assert.equal(faultInLine(line ?? ''), fault, line);
});

test('what clients do wrong, and what a peer that hangs or is away brings about, names no fault', () => {
  for (const line of [
    'ERROR:  permission denied for table orders',
    'ERROR:  cannot create index: permission denied for schema shop',
    `STATEMENT:  INSERT INTO notes VALUES ('no space left on device')`,
    'FATAL:  too many connections for role "report"',
    'failed to heartbeat: read tcp 10.0.0.1:5->10.0.0.2:8300: i/o timeout',
    'dial tcp 10.0.0.2:8300: connect: connection refused',
  ])
    assert.equal(faultInLine(line), undefined, line);
});
