import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NO_POSTGRES } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';

import { statusQuery } from './status.ts';
import { set, startPrimary, startStandby } from './testdata/servers.ts';

void test(
  'no part of a password in primary_conninfo is taken for the source',
  { skip: NO_POSTGRES },
  async (t) => {
    const standby = await startStandby(t, await startPrimary(t));
    const query = statusQuery([]).replace(/^.*?; (?=SELECT )/, '');
    // Nothing listens at the sockets in this folder.
    for (const [conninfo, host, port] of [
      ['postgres://u:1234@%2Fnone/db', '%2Fnone', null],
      ['postgres://%2Fnone:7/db?password=a@secret', '%2Fnone', '7'],
      ["password=''a host=secret port=1234'' host=/none port=7", '/none', '7'],
    ] as const) {
      await set(standby, `primary_conninfo = '${conninfo}'`);
      await eventually(
        'it is loaded',
        async () =>
          (await standby.query(`SELECT WHERE current_setting('primary_conninfo') = '${conninfo}'`)).length >
          0,
      );
      const [{ value } = {}] = await standby.query(query);
      assert.partialDeepStrictEqual(value, { standby: { host, port } }, conninfo);
    }
  },
);
