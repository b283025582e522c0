import assert from 'node:assert/strict';

import { z } from 'zod';

import { START_US } from './server.ts';
import type { Check, ZipkinServer } from './server.ts';

type Kind = 'CLIENT' | 'SERVER' | 'PRODUCER' | 'CONSUMER' | null;
/** Parent, id, kind, local and remote service, and flags: `!` failed, `s` shared, `a` with the annotation `error`. */
type Row = readonly [string | null, string, Kind, string | null, string | null, string?];

const Links = z.array(
  z.object({ parent: z.string(), child: z.string(), callCount: z.number(), errorCount: z.number().default(0) }),
);

/** Each link as its caller, callee, calls and errors. The id of the first trace is `a`. */
const linksOf = async (server: ZipkinServer, ...traces: readonly (readonly Row[])[]): Promise<string[]> => {
  for (const [i, rows] of traces.entries())
    await server.send(
      ...rows.map(([parentId, id, kind, local, remote, flags = '']) => ({
        traceId: (10 + i).toString(16),
        parentId,
        id,
        kind,
        timestamp: START_US,
        localEndpoint: { serviceName: local },
        remoteEndpoint: { serviceName: remote },
        shared: flags.includes('s'),
        tags: flags.includes('!') ? { error: '' } : {},
        annotations: flags.includes('a') ? [{ timestamp: 1, value: 'error' }] : [],
      })),
    );
  return Links.parse(await server.read('/api/v2/dependencies'))
    .map(({ parent, child, callCount, errorCount }) => `${parent} ${child} ${callCount} ${errorCount}`)
    .toSorted();
};

const CASES: Readonly<Record<string, readonly [readonly Row[], readonly string[]]>> = {
  'servers that share the ids of their clients': [
    [
      ['b', 'c', 'CLIENT', 'app', 'db', '!'],
      ['a', 'b', 'SERVER', 'app', 'web', 's'],
      ['a', 'b', 'CLIENT', 'web', 'app'],
      [null, 'a', 'SERVER', 'web', null],
    ],
    ['app db 1 1', 'web app 1 0'],
  ],
  'a server that doesn’t know its parent': [
    [
      [null, 'b', 'SERVER', 'link', 'arn', 's'],
      ['a', 'b', 'CLIENT', 'arn', 'link'],
      [null, 'a', 'SERVER', 'arn', null],
    ],
    ['arn link 1 0'],
  ],
  'a client that wasn’t received': [
    [
      ['b', 'c', 'CLIENT', 'app', 'db', '!'],
      [null, 'b', 'SERVER', 'app', 'web', 's'],
      [null, 'a', 'SERVER', 'web', null],
    ],
    ['app db 1 1', 'web app 1 0'],
  ],
  'messages need a broker: the consumer knows it': [
    [
      [null, 'a', 'PRODUCER', 'producer', null],
      ['a', 'b', 'CONSUMER', 'consumer', 'kafka'],
    ],
    ['kafka consumer 1 0'],
  ],
  'messages need a broker: the producer knows it': [
    [
      [null, 'a', 'PRODUCER', 'producer', 'kafka'],
      ['a', 'b', 'CONSUMER', 'consumer', null],
    ],
    ['producer kafka 1 0'],
  ],
  'messages through two brokers': [
    [
      [null, 'a', 'PRODUCER', 'producer', 'kafka1'],
      ['a', 'b', 'CONSUMER', 'consumer', 'kafka2'],
    ],
    ['kafka2 consumer 1 0', 'producer kafka1 1 0'],
  ],
  'messages without a broker': [
    [
      [null, 'a', 'PRODUCER', 'producer', null],
      ['a', 'b', 'CONSUMER', 'consumer', null],
    ],
    [],
  ],
  'a server below a producer is a call': [
    [
      [null, 'a', 'PRODUCER', 'producer', null],
      ['a', 'b', 'SERVER', 'server', null],
    ],
    ['producer server 1 0'],
  ],
  'a server that shares the id of a producer': [
    [
      [null, 'a', 'PRODUCER', 'producer', null],
      [null, 'a', 'SERVER', 'server', null, 's'],
    ],
    ['producer server 1 0'],
  ],
  'a consumer below a client': [
    [
      [null, 'a', 'CLIENT', 'client', null],
      ['a', 'b', 'CONSUMER', 'consumer', null],
    ],
    [],
  ],
  'a server alone that knows its client': [
    [[null, 'a', 'SERVER', 'server', 'client']],
    ['client server 1 0'],
  ],
  'a client alone that knows its server': [
    [[null, 'a', 'CLIENT', 'client', 'server']],
    ['client server 1 0'],
  ],
  'clients without a name of their own': [
    [
      [null, 'a', 'SERVER', 'client', null],
      ['a', 'b', 'CLIENT', null, 'server'],
      ['a', 'c', 'CLIENT', null, 'server'],
    ],
    ['client server 2 0'],
  ],
  'both sides failed, which is one error': [
    [
      [null, 'a', 'CLIENT', 'client', null, '!'],
      ['a', 'b', 'SERVER', 'server', null, '!'],
    ],
    ['client server 1 1'],
  ],
  'both sides failed, with one id': [
    [
      [null, 'a', 'CLIENT', 'client', null, '!'],
      [null, 'a', 'SERVER', 'server', null, '!s'],
    ],
    ['client server 1 1'],
  ],
  'only the client failed': [
    [
      [null, 'a', 'CLIENT', 'web', null, '!'],
      ['a', 'b', 'SERVER', 'app', null],
    ],
    ['web app 1 1'],
  ],
  'one of two servers failed': [
    [
      [null, 'a', 'CLIENT', 'client', 'server'],
      ['a', 'b', 'SERVER', 'server', 'client', '!'],
      ['a', 'c', 'SERVER', 'server', 'client'],
    ],
    ['client server 2 1'],
  ],
  'local spans between services, whose errors may be others': [
    [
      [null, 'a', 'SERVER', 'client', null],
      ['a', 'b', null, null, null],
      ['b', 'c', 'CLIENT', 'server', null, '!'],
      ['b', 'd', 'CLIENT', 'server', null],
    ],
    ['client server 2 0'],
  ],
  'errors of calls to known services': [
    [
      [null, 'a', 'SERVER', 'foo', null],
      ['a', 'b', null, null, null],
      ['b', 'c', 'CLIENT', 'bar', 'baz', '!'],
      ['b', 'd', 'CLIENT', 'bar', 'baz'],
    ],
    ['bar baz 2 1', 'foo bar 2 0'],
  ],
  'an annotation isn’t an error': [[['b', 'c', 'CLIENT', 'foo', 'bar', 'a']], ['foo bar 1 0']],
  'a service that calls itself': [[[null, 'a', 'SERVER', 'service', 'service']], ['service service 1 0']],
  'spans without a kind that know both sides': [
    [
      [null, 'a', null, 'some-client', 'web'],
      ['a', 'b', null, 'web', 'app', '!'],
      ['b', 'c', null, 'app', 'db'],
    ],
    ['app db 1 0', 'some-client web 1 0', 'web app 1 1'],
  ],
  'a server whose client isn’t known': [[[null, 'a', 'SERVER', 'server', null]], []],
  'a server without a name': [[[null, 'a', 'SERVER', null, 'client']], []],
  'a client without a server': [[[null, 'a', 'CLIENT', 'client', null]], []],
  'a client without a name': [[[null, 'a', 'CLIENT', null, 'server']], []],
  'siblings whose parent is missing': [
    [
      ['a', 'b', 'SERVER', 'service1', null],
      ['a', 'c', 'SERVER', 'service2', null],
    ],
    [],
  ],
  'a child below a span whose parent is missing': [
    [
      ['a', 'b', 'SERVER', 'service1', null],
      ['b', 'c', 'SERVER', 'service2', null],
    ],
    ['service1 service2 1 0'],
  ],
  'a missing span between two services': [
    [
      [null, 'a', 'SERVER', 'web', null],
      ['a', 'b', 'CLIENT', 'app', null],
    ],
    ['web app 1 0'],
  ],
  'a client that doesn’t know its parent': [
    [
      ['b', 'c', 'CLIENT', 'app', 'db', '!'],
      ['a', 'b', 'SERVER', 'app', 'web', 's'],
      [null, 'b', 'CLIENT', 'web', 'app'],
      [null, 'a', 'SERVER', 'web', null],
    ],
    ['app db 1 1', 'web app 1 0'],
  ],
  'a client that doesn’t know its parent, and whose server wasn’t received': [
    [
      ['b', 'c', 'CLIENT', 'app', 'db', '!'],
      [null, 'b', 'CLIENT', 'web', 'app'],
      [null, 'a', 'SERVER', 'web', null],
    ],
    ['app db 1 1', 'web app 1 0'],
  ],
  'messages through one broker': [
    [
      [null, 'a', 'PRODUCER', 'producer', 'kafka'],
      ['a', 'b', 'CONSUMER', 'consumer', 'kafka'],
    ],
    ['kafka consumer 1 0', 'producer kafka 1 0'],
  ],
  'a client and a server with ids of their own are one call': [
    [
      [null, 'a', 'CLIENT', 'web', null],
      ['a', 'b', 'SERVER', 'app', null],
    ],
    ['web app 1 0'],
  ],
  'the server’s own name counts, not the one that its client uses': [
    [
      [null, 'a', 'CLIENT', 'web', 'proxy'],
      ['a', 'b', 'SERVER', 'app', null],
    ],
    ['web app 1 0'],
  ],
  'two servers below a client that names them': [
    [
      [null, 'a', 'CLIENT', 'web', 'app'],
      ['a', 'b', 'SERVER', 'app', null],
      ['a', 'c', 'SERVER', 'app', null],
    ],
    ['web app 2 0'],
  ],
  'a client that calls its own service': [[[null, 'a', 'CLIENT', 'web', 'web']], ['web web 1 0']],
  'no spans': [[], []],
};

/** Which calls between services are counted. */
export const LINKER_CASES: Readonly<Record<string, Check>> = {
  ...Object.fromEntries(
    Object.entries(CASES).map(([name, [trace, expected]]): [string, Check] => [
      name,
      async (server) => assert.deepEqual(await linksOf(server, trace), expected),
    ]),
  ),
  'calls and errors of several traces are added up': async (server) => {
    const call = (flags: string): Row[] => [[null, 'a', 'CLIENT', 'web', 'app', flags]];
    assert.deepEqual(await linksOf(server, call('!'), call(''), call('!')), ['web app 3 2']);
  },
  'the id of a trace needn’t be that of its first span': async (server) => {
    const trace: Row[] = [
      [null, '1', 'CLIENT', 'web', null],
      ['1', '2', 'SERVER', 'app', null],
    ];
    assert.deepEqual(await linksOf(server, trace), ['web app 1 0']);
  },
};
