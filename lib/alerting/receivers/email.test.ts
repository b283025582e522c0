import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { SMTPServer } from 'smtp-server';
import type { SMTPServerOptions } from 'smtp-server';

import { isPassing } from '../notify/service/delivery.ts';
import { createNotificationSender } from '../notify/service/notification-sender.ts';
import { firing } from './testdata/vendor.ts';

/** A real SMTP server on loopback. @returns its port, and the messages that it accepted */
const startServer = async (t: TestContext, options: SMTPServerOptions) => {
  const messages: { readonly from: string; readonly to: string[]; readonly data: string }[] = [];
  const server = new SMTPServer({
    ...options,
    onData: (stream, { envelope }, done) => {
      void text(stream).then((data) => {
        const { mailFrom, rcptTo } = envelope;
        messages.push({
          from: mailFrom === false ? '' : mailFrom.address,
          to: rcptTo.map(({ address }) => address),
          data,
        });
        done();
      });
    },
  });
  const listening = server.listen(0, '127.0.0.1');
  await once(listening, 'listening');
  t.after(() => new Promise<void>((resolve) => server.close(() => resolve())));
  const address = listening.address();
  return { port: typeof address === 'object' && address !== null ? address.port : 0, messages };
};

const PLAIN = { disabledCommands: ['STARTTLS'] };
const SETTINGS = { to: 'a@example.com, b@example.com', from: 'quorate@example.com' };

const send = async (t: TestContext, settings: Readonly<Record<string, unknown>>, timeoutMs = 20_000) => {
  const sender = createNotificationSender();
  t.after(() => sender.close());
  const delivery = { kind: 'email', settings, message: firing, key: 'k-1', authorization: null, timeoutMs };
  return sender.send(delivery, new AbortController().signal);
};

test('sends mail with a login, as text and HTML', async (t) => {
  const logins: string[] = [];
  const { port, messages } = await startServer(t, {
    ...PLAIN,
    allowInsecureAuth: true,
    onAuth: ({ username = '', password = '' }, _session, done) => {
      logins.push(`${username}:${password}`);
      done(null, { user: username });
    },
  });
  const posted = await send(t, {
    ...SETTINGS,
    smarthost: `127.0.0.1:${port}`,
    require_tls: false,
    auth_username: 'u',
    auth_password: 'p',
    headers: { 'X-Team': 'db' },
  });
  assert.equal(posted.error, null);
  assert.deepEqual(logins, ['u:p']);
  const [{ from, to, data } = assert.fail()] = messages;
  assert.deepEqual([from, to], ['quorate@example.com', ['a@example.com', 'b@example.com']]);
  assert.match(data, /^Subject: =\?UTF-8\?Q\?=F0=9F=94=B4_Critical=3A_kv-1_is_down/m);
  assert.match(data, /^X-Team: db\r$/m);
  assert.match(data, /^Message-ID: <k-1@quorate>\r$/m);
  assert.match(data, /kv-1 is down <1 min & counting/);
  const html = data.replaceAll('=\r\n', ''); // soft line breaks (RFC 2045)
  assert.match(html, /kv-1 is down &lt;1 min &amp; counting/);
});

test('by default, nothing is sent without encryption', async (t) => {
  const { port, messages } = await startServer(t, { ...PLAIN, authOptional: true });
  const { error } = await send(t, { ...SETTINGS, smarthost: `127.0.0.1:${port}` });
  assert.match(String(error), /STARTTLS/);
  assert.deepEqual(messages, []);
});

for (const [responseCode, isRetried, says] of [
  [550, false, /^the mail server reported a permanent error: .*550 not for you/],
  [451, true, /^(?!.*permanent).*451 not for you/],
] as const)
  test(`a reply ${responseCode} is an error with the server’s answer, and is ${isRetried ? 'retried' : 'final'}`, async (t) => {
    const { port } = await startServer(t, {
      ...PLAIN,
      authOptional: true,
      onRcptTo: (_address, _session, done) => done(Object.assign(new Error('not for you'), { responseCode })),
    });
    const posted = await send(t, { ...SETTINGS, smarthost: `127.0.0.1:${port}`, require_tls: false });
    assert.match(String(posted.error), says);
    assert.equal(isPassing(posted), isRetried);
  });

test('a mail server that never says anything is given up after the timeout, and its connection is closed', async (t) => {
  const closed = Promise.withResolvers<void>();
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .once('close', closed.resolve)
      .resume(),
  );
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close());
  const smarthost = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { error } = await send(t, { ...SETTINGS, smarthost, require_tls: false }, 100);
  assert.equal(error, 'no answer within 0.1 s');
  await closed.promise;
});
