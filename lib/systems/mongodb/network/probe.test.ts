import assert from 'node:assert/strict';
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { after, test } from 'node:test';

import type { Document } from 'bson';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createProber } from '#lib/systems/service/probers.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

import { serveMongodb } from '../testdata/server.ts';
import type { Command } from '../testdata/server.ts';

const proberOf = (port: number, command: 'hello' | 'replSetGetStatus', user = '', clock = systemClock) => {
  const authorization = user === '' ? null : `Basic ${Buffer.from(user).toString('base64')}`;
  const prober = createProber(
    {
      kind: 'wire',
      protocol: 'mongodb',
      others: [],
      host: '127.0.0.1',
      port,
      isTls: false,
      request: command,
      access: { authorization, tls: null },
    },
    { clock, connector: createConnector(), onReset: () => undefined },
  );
  after(() => prober.close());
  return (): Promise<ProbeAnswer> => new Promise((resolve) => void prober.probe(false, resolve));
};

test('a command is sent over one connection, and its reply is JSON', async () => {
  const server = await serveMongodb((command) => ({ ok: 1, set: 'q', asked: Object.keys(command)[0] ?? '' }));
  const probe = proberOf(server.port, 'hello');
  for (let i = 0; i < 3; i += 1) {
    const { outcome, body } = await probe();
    assert.equal(outcome, 'ok');
    assert.deepEqual(JSON.parse(Buffer.from(body ?? []).toString()), { ok: 1, set: 'q', asked: 'hello' });
  }
  assert.equal(server.connections(), 1);
});

const [SALT, ROUNDS] = ['c2FsdHNhbHRzYWx0c2FsdA==', 4096];

/** Checks logins by SCRAM-SHA-256 as RFC 5802 describes the server. */
const scram = (password: string) => {
  const salted = pbkdf2Sync(password, Buffer.from(SALT, 'base64'), ROUNDS, 32, 'sha256');
  const hmac = (key: Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();
  const stored = createHash('sha256').update(hmac(salted, 'Client Key')).digest();
  let [first, offer] = ['', ''];
  return (command: Command): Document => {
    const payload = Buffer.from(String(command.payload), 'base64').toString();
    if ('saslStart' in command) {
      first = payload.slice('n,,'.length);
      offer = `${first.slice(first.indexOf('r='))}server,s=${SALT},i=${ROUNDS}`;
      return { ok: 1, conversationId: 7, payload: Buffer.from(offer), done: false };
    }
    const [final = '', proof = ''] = payload.split(',p=');
    const signed = `${first},${offer},${final}`;
    const signature = hmac(stored, signed);
    const key = Buffer.from(Buffer.from(proof, 'base64').map((byte, i) => byte ^ (signature[i] ?? 0)));
    if (!createHash('sha256').update(key).digest().equals(stored))
      return { ok: 0, code: 18, errmsg: 'Authentication failed.' };
    const verifier = hmac(hmac(salted, 'Server Key'), signed).toString('base64');
    return { ok: 1, conversationId: 7, payload: Buffer.from(`v=${verifier}`), done: true };
  };
};

test('a wrong password is an error of the login only: `hello` needs none', async () => {
  const logIn = scram('secret');
  const server = await serveMongodb((command) => ('payload' in command ? logIn(command) : { ok: 1 }));
  assert.equal((await proberOf(server.port, 'replSetGetStatus', 'quorate:secret')()).outcome, 'ok');
  const { outcome, status, error } = await proberOf(server.port, 'replSetGetStatus', 'quorate:wrong')();
  assert.deepEqual([outcome, status], ['http-status', 401]);
  assert.match(error ?? '', /Authentication failed/);
  assert.equal((await proberOf(server.port, 'hello', 'quorate:wrong')()).outcome, 'ok');
});

test('after a rejected login, a later probe logs in again', async () => {
  const [before, now] = [scram('new'), scram('secret')];
  let isChanged = false;
  const server = await serveMongodb((command) => {
    if (!('payload' in command)) return { ok: 1 };
    return isChanged ? now(command) : before(command);
  });
  let at = 0;
  const probe = proberOf(server.port, 'replSetGetStatus', 'quorate:secret', {
    wall: () => at,
    mono: () => at,
  });
  assert.equal((await probe()).status, 401);
  isChanged = true;
  assert.equal((await probe()).status, 401);
  at += 2000;
  assert.equal((await probe()).outcome, 'ok');
});

test('a server that rejects a command keeps its connection', async () => {
  const server = await serveMongodb(() => ({
    ok: 0,
    code: 94,
    errmsg: 'no replset config has been received',
  }));
  const probe = proberOf(server.port, 'hello');
  for (let i = 0; i < 3; i += 1) assert.equal((await probe()).outcome, 'http-status');
  assert.equal(server.connections(), 1);
});

test('a server can’t keep us busy with its login', async () => {
  const server = await serveMongodb((command) => {
    const [, nonce = ''] = /r=(.+)/.exec(Buffer.from(String(command.payload), 'base64').toString()) ?? [];
    return { ok: 1, payload: Buffer.from(`r=${nonce}x,s=c2FsdA==,i=2000000000`) };
  });
  const { error } = await proberOf(server.port, 'replSetGetStatus', 'quorate:secret')();
  assert.match(error ?? '', /hashed 2000000000 times/);
});

test('a server that isn’t MongoDB, or closes the connection, gives no reply', async () => {
  const http = await serveMongodb(() => Buffer.from('HTTP/1.1 400 Bad Request\r\nconnection: close\r\n\r\n'));
  assert.notEqual((await proberOf(http.port, 'hello')()).outcome, 'ok');
  const closing = await serveMongodb((_command, socket) => {
    socket.destroy();
    return { ok: 1 };
  });
  assert.equal((await proberOf(closing.port, 'hello')()).outcome, 'reset');
});

test('the write check tells a write that fails from one that it may not make', async () => {
  const errmsg = 'operation exceeded time limit';
  for (const [reply, outcome] of [
    [{ ok: 1, n: 1 }, 'ok'],
    [{ ok: 0, code: 50, errmsg }, 'failed'],
    [{ ok: 1, writeErrors: [{ code: 50, errmsg }] }, 'failed'],
    [{ ok: 1, n: 1, writeConcernError: { code: 50, errmsg } }, 'failed'],
    [{ ok: 0, code: 13, errmsg: 'not authorized on quorate' }, 'denied'],
    [{ ok: 0, code: 73, errmsg: 'Invalid namespace' }, 'denied'],
  ] as const) {
    const { port } = await serveMongodb(({ maxTimeMS, hello }) =>
      maxTimeMS === WRITE.timeoutMs ? reply : { ok: hello ?? 0 },
    );
    assert.equal((await checkOnce({ system: 'mongodb', port, write: WRITE })).outcome, outcome);
  }
});
