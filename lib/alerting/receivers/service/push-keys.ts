import path from 'node:path';

import { z } from 'zod';

import { readJsonFile, writeJsonFile } from '#lib/runtime/json-file.ts';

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

const FILE = 'web-push.json';
const OWNER_ONLY = 0o600;
/** How long a push service keeps a message for a browser that is offline. The links in it are valid as long. */
const TTL_SECONDS = 86_400;
const ENCODING = 'aes128gcm';

const keyFile = z.object({ publicKey: z.base64url().length(87), privateKey: z.base64url().length(43) });

/** Opens the keys in a data folder. They are created, and the library is loaded, when they are first needed. */
export const openPushKeys = (folder: string): PushKeys => {
  const file = path.join(folder, FILE);
  /** Read at the start, so that messages don't depend on the disk. */
  let stored = readJsonFile(file, keyFile);
  const open = async () => {
    const library = await import('web-push');
    const keys = stored ?? library.generateVAPIDKeys();
    if (stored === null) writeJsonFile(file, keys, OWNER_ONLY);
    stored = keys;
    return { library, ...keys };
  };
  return {
    publicKey: async () => (await open()).publicKey,
    seal: async (endpoint, { p256dh, auth, topic, urgency, contact }, text) => {
      const { library, publicKey, privateKey } = await open();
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
  };
};
