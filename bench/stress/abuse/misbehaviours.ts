import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';

const MB = 1024 * 1024;
const NEW_SERIES = 200_000;
/** As many as fit into 1 MiB, the largest answer of a member that Quorate reads. */
const MEMBERS = 40_000;

/** One sample repeated to a gigabyte, compressed to a megabyte. gzip allows many members (RFC 1952, 2.2). */
const gzipBomb = (): Buffer => {
  const member = gzipSync(Buffer.alloc(16 * MB, 'm 1\n'));
  return Buffer.concat(Array.from({ length: 64 }, () => member));
};
const bomb = gzipBomb();

let scrape = 0;

/** Keeps writing until the client disconnects. */
const pour = (response: ServerResponse, chunk: string, everyMs: number): void => {
  const timer = setInterval(() => {
    if (response.writableLength < MB) response.write(chunk);
  }, everyMs);
  response.once('close', () => clearInterval(timer));
};

/** Misbehaving responses by path. `trap` is a URL that must not be contacted. */
export const misbehaviours = (
  trap: string,
): Readonly<Record<string, (response: ServerResponse) => void>> => ({
  '/new-series': (response) => {
    scrape += 1;
    response.end(
      Array.from({ length: NEW_SERIES }, (_, i) => `new{scrape="${scrape}",i="${i}"} 1\n`).join(''),
    );
  },
  '/changing-labels': (response) => {
    const now = process.hrtime.bigint();
    response.end(Array.from({ length: 500 }, (_, i) => `changing{at="${now}",i="${i}"} ${i}\n`).join(''));
  },
  '/new-series-in-the-past': (response) => {
    const now = Date.now();
    response.end(
      Array.from({ length: 500 }, (_, i) => `past{at="${now}",i="${i}"} ${i} ${now - i * 1000}\n`).join(''),
    );
  },
  '/endless': (response) => pour(response, 'm 1\n'.repeat(16_384), 1),
  '/one-byte-a-second': (response) => pour(response, '#', 1000),
  '/gzip-bomb': (response) => void response.setHeader('content-encoding', 'gzip').end(bomb),
  '/no-gzip': (response) => void response.setHeader('content-encoding', 'gzip').end('m 1\n'),
  '/binary': (response) => void response.end(randomBytes(MB)),
  '/utf-16': (response) => void response.end(Buffer.from('m{a="b"} 1\n', 'utf16le')),
  '/long-labels': (response) =>
    void response.end(
      Array.from({ length: 20 }, (_, i) => `long{i="${i}",text="${'x'.repeat(MB)}"} 1\n`).join(''),
    ),
  '/prototype-names': (response) =>
    void response.end(
      '__proto__{constructor="a",__proto__="b"} 1\ntoString{hasOwnProperty="c"} NaN\nm{__name__="up"} 0\n',
    ),
  '/redirect-loop': (response) => void response.writeHead(302, { location: '/redirect-loop' }).end(),
  '/redirect-to-metadata': (response) => void response.writeHead(307, { location: trap }).end(),
  '/reset': (response) => {
    response.setHeader('content-length', 1000).write('m 1\n');
    setTimeout(() => response.socket?.resetAndDestroy(), 20);
  },
  '/header-bomb': (response) => {
    const header = `x-bomb: ${'x'.repeat(1000)}\r\n`;
    response.socket?.end(`HTTP/1.1 200 OK\r\n${header.repeat(10_000)}\r\nm 1\n`);
  },
});

const members = JSON.stringify({
  members: Array.from({ length: MEMBERS }, (_, i) => ({ ID: i.toString(36), name: i.toString(36) })),
});

/** The responses of an etcd member that lists far more members than any cluster has, by path. */
export const hugeCluster: Readonly<Record<string, (response: ServerResponse) => void>> = {
  '/v3/maintenance/status': (response) =>
    void response.end(
      '{"header":{"cluster_id":"1","member_id":"1"},"leader":"1","raftTerm":"2","raftIndex":"3"}',
    ),
  '/v3/cluster/member/list': (response) => void response.end(members),
};
