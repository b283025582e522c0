import assert from 'node:assert/strict';
import { createDecipheriv, createECDH, hkdfSync, randomBytes } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { buffer } from 'node:stream/consumers';

import { importJWK, jwtVerify } from 'jose';

import { serve } from '#lib/engine/testdata/servers.ts';

const MAX_BODY_BYTES = 4096;
const DAY_SECONDS = 86_400;

/** RFC 8292, section 4.2. */
const verifyVapid = async (header: string, publicKey: string, audience: string): Promise<void> => {
  const [, token = '', key] = /^vapid t=(\S+), ?k=(\S+)$/.exec(header) ?? [];
  assert.equal(key, publicKey);
  const point = Buffer.from(publicKey, 'base64url');
  const [x = '', y = ''] = [point.subarray(1, 33), point.subarray(33)].map((part) => part.toString('base64url'));
  const { payload } = await jwtVerify(token, await importJWK({ kty: 'EC', crv: 'P-256', x, y }, 'ES256'), { audience });
  assert.ok((payload.exp ?? Infinity) <= Date.now() / 1000 + DAY_SECONDS);
  assert.match(payload.sub ?? '', /^(?:https|mailto):/);
};

/**
 * A push service (RFC 8030) with one browser, which subscribed with an application server's key. It decrypts messages
 * as RFC 8291 and RFC 8188 describe, without the library that encrypts them.
 */
export const startPushService = async (publicKey: string) => {
  const browser = createECDH('prime256v1');
  const [own, auth] = [browser.generateKeys(), randomBytes(16)];
  const derive = (key: Uint8Array, salt: Uint8Array, info: Uint8Array | string, bytes: number): Buffer =>
    Buffer.from(hkdfSync('sha256', key, salt, info, bytes));
  const decrypt = (body: Buffer): string => {
    const [salt, sender, record] = [body.subarray(0, 16), body.subarray(21, 86), body.subarray(86)];
    const info = Buffer.concat([Buffer.from('WebPush: info\0'), own, sender]);
    const key = derive(browser.computeSecret(sender), auth, info, 32);
    const cipher = createDecipheriv(
      'aes-128-gcm',
      derive(key, salt, 'Content-Encoding: aes128gcm\0', 16),
      derive(key, salt, 'Content-Encoding: nonce\0', 12),
    ).setAuthTag(record.subarray(-16));
    const padded = Buffer.concat([cipher.update(record.subarray(0, -16)), cipher.final()]);
    return padded.subarray(0, padded.lastIndexOf(2)).toString();
  };
  const received: { readonly headers: IncomingHttpHeaders; readonly text: string }[] = [];
  const subscription = { isExpired: false };
  const statusOf = async (headers: IncomingHttpHeaders, body: Buffer): Promise<number> => {
    if (subscription.isExpired) return 410;
    if (body.length > MAX_BODY_BYTES) return 413;
    const isValid = /^\d+$/.test(String(headers.ttl)) && /^[\w-]{1,32}$/.test(String(headers.topic));
    if (!isValid || headers['content-encoding'] !== 'aes128gcm') return 400;
    await verifyVapid(headers.authorization ?? '', publicKey, `http://${headers.host}`);
    received.push({ headers, text: decrypt(body) });
    return 201;
  };
  const served = await serve((request, response) => {
    void buffer(request)
      .then((body) => statusOf(request.headers, body))
      .catch(() => 403)
      .then((status) => response.writeHead(status).end());
  });
  const settings = {
    endpoint: `http://${served.address}/push/1`,
    p256dh: own.toString('base64url'),
    auth: auth.toString('base64url'),
  };
  return { ...served, settings, subscription, received };
};
