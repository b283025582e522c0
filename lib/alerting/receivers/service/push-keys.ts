import { createECDH } from 'node:crypto';

import { z } from 'zod';

import type { Objects } from '#lib/storage/objects.ts';

import type { PushDetails } from '../receiver-type.ts';

/** The key pair with which push services recognize this monitor (VAPID, RFC 8292). */
export interface PushKeys {
  /** What browsers subscribe with, in Base64 for URLs. */
  publicKey(): Promise<string>;
  /** Encrypts a text for a browser (RFC 8291), and signs the request to its push service. */
  seal(
    endpoint: string,
    details: PushDetails,
    text: string,
  ): Promise<{ readonly headers: Readonly<Record<string, string>>; readonly body: Uint8Array }>;
}

/** How long a push service keeps a message for a browser that is offline. The links in it are valid as long. */
const TTL_SECONDS = 86_400;
const ENCODING = 'aes128gcm';

const keyPair = z.object({ publicKey: z.base64url().length(87), privateKey: z.base64url().length(43) });
export type PushKeyPair = Readonly<z.output<typeof keyPair>>;

const newPair = (): PushKeyPair => {
  const curve = createECDH('prime256v1');
  const publicKey = curve.generateKeys('base64url');
  const padded = Buffer.from(curve.getPrivateKey('hex').padStart(64, '0'), 'hex');
  return { publicKey, privateKey: padded.toString('base64url') };
};

/** The stored key pair, or a new one. */
export const openPushKeyPair = (objects: Objects): (() => PushKeyPair) => {
  const pairs = objects.collection({ name: 'push_key', schema: keyPair, idOf: () => 'key' });
  objects.importFile('web-push.json', keyPair, (pair) => pairs.put(pair));
  return () => objects.ensure(pairs, newPair);
};

/**
 * The library is loaded when it is first needed.
 * @param flush rejects unless the pair is stored: no browser may subscribe with a key that a restart would lose
 */
export const createPushKeys = (
  { publicKey, privateKey }: PushKeyPair,
  flush: () => Promise<void>,
): PushKeys => ({
  publicKey: () => flush().then(() => publicKey),
  seal: async (endpoint, { p256dh, auth, topic, urgency, contact }, text) => {
    const library = await import('web-push');
    const audience = new URL(endpoint).origin;
    return {
      headers: {
        authorization: library.getVapidHeaders(audience, contact, publicKey, privateKey, ENCODING)
          .Authorization,
        'content-type': 'application/octet-stream',
        'content-encoding': ENCODING,
        ttl: String(TTL_SECONDS),
        urgency,
        topic,
      },
      body: library.encrypt(p256dh, auth, text, ENCODING).cipherText,
    };
  },
});
