import assert from 'node:assert/strict';
import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { openObjects } from '#lib/storage/objects.ts';
import { openAccounts } from './accounts.ts';

const ORIGIN = 'https://quorate.example';
const FLAGS = { userPresent: 0x01, userVerified: 0x04, hasKey: 0x40 };

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();
const base64url = (data: string | Buffer): string => Buffer.from(data).toString('base64url');
/** A byte string or text in CBOR (RFC 8949), up to 255 bytes. */
const cbor = (data: Buffer | string): Buffer => {
  const type = typeof data === 'string' ? 0x60 : 0x40;
  const length = Buffer.byteLength(data);
  const head = length < 24 ? [type + length] : [type + 24, length];
  return Buffer.concat([Buffer.from(head), Buffer.from(data)]);
};

/** An authenticator with one P-256 key (Web Authentication Level 3, sections 6.1 and 6.5). */
const createAuthenticator = (origin: string) => {
  const id = randomBytes(16);
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const { x = '', y = '' } = publicKey.export({ format: 'jwk' });
  let counter = 0;
  const data = (flags: number, key: Buffer = Buffer.alloc(0)): Buffer => {
    const count = Buffer.alloc(4);
    count.writeUInt32BE((counter += 1));
    return Buffer.concat([sha256(new URL(origin).hostname), Buffer.from([flags]), count, key]);
  };
  const clientData = (type: string, challenge: string): Buffer =>
    Buffer.from(JSON.stringify({ type: `webauthn.${type}`, challenge, origin, crossOrigin: false }));
  const common = {
    id: base64url(id),
    rawId: base64url(id),
    type: 'public-key',
    clientExtensionResults: {},
  } as const;
  return {
    create: (challenge: string) => {
      const coseKey = Buffer.concat([
        Buffer.from([0xa5, 0x01, 0x02, 0x03, 0x26, 0x20, 0x01, 0x21]), // a P-256 key for ES256, followed by its x
        cbor(Buffer.from(x, 'base64url')),
        Buffer.from([0x22]),
        cbor(Buffer.from(y, 'base64url')),
      ]);
      const key = Buffer.concat([Buffer.alloc(16), Buffer.from([0, id.length]), id, coseKey]);
      const attestation = Buffer.concat([
        Buffer.from([0xa3]),
        cbor('fmt'),
        cbor('none'),
        cbor('attStmt'),
        Buffer.from([0xa0]),
        cbor('authData'),
        cbor(data(FLAGS.userPresent | FLAGS.userVerified | FLAGS.hasKey, key)),
      ]);
      return {
        ...common,
        response: {
          clientDataJSON: base64url(clientData('create', challenge)),
          attestationObject: base64url(attestation),
        },
      };
    },
    get: (challenge: string, flags = FLAGS.userPresent | FLAGS.userVerified) => {
      const [authenticatorData, client] = [data(flags), clientData('get', challenge)];
      const signature = sign('sha256', Buffer.concat([authenticatorData, sha256(client)]), privateKey);
      return {
        ...common,
        response: {
          clientDataJSON: base64url(client),
          authenticatorData: base64url(authenticatorData),
          signature: base64url(signature),
        },
      };
    },
  };
};

test('a passkey logs in its user, at its own origin, once for each challenge', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-passkeys-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const { users, passkeys } = openAccounts(await openObjects(folder), Date.now, () => ({
    isRequired: true,
    isAnonymousReader: false,
    tokens: [],
  }));
  const { id } = await users.create('Anna', 'viewer');
  const authenticator = createAuthenticator(ORIGIN);
  const { challenge } = await passkeys.startRegistration(users.get(id), ORIGIN);
  const created = authenticator.create(challenge);
  await passkeys.register(users.get(id), ORIGIN, 'test', created);
  await assert.rejects(passkeys.register(users.get(id), ORIGIN, 'test', created), /isn’t valid/);
  assert.equal(users.get(id).passkeys.length, 1);

  const logIn = async (origin = ORIGIN, from = authenticator, flags?: number): Promise<string> =>
    (await passkeys.logIn(origin, from.get((await passkeys.startLogin(origin)).challenge, flags))).name;
  assert.equal(await logIn(), 'Anna');
  const used = authenticator.get((await passkeys.startLogin(ORIGIN)).challenge);
  await passkeys.logIn(ORIGIN, used);
  await assert.rejects(passkeys.logIn(ORIGIN, used), /isn’t valid/, 'the same response again');
  await assert.rejects(
    passkeys.logIn(ORIGIN, authenticator.get(challenge)),
    /isn’t valid/,
    'its own challenge',
  );
  await assert.rejects(logIn('https://elsewhere.example'), /isn’t valid/);
  await assert.rejects(logIn(ORIGIN, createAuthenticator(ORIGIN)), /isn’t valid/, 'unknown');
  await assert.rejects(logIn(ORIGIN, authenticator, FLAGS.userPresent), /isn’t valid/, 'without a PIN');

  await passkeys.remove(users.get(id), users.get(id).passkeys[0]?.id ?? '');
  await assert.rejects(logIn(), /isn’t valid/);
});
