import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

import { z } from 'zod';

import type { Ms } from '#lib/model/time.ts';
import type { Objects } from '#lib/storage/objects.ts';

/** Signs the links in messages with which people acknowledge or silence their alerts without logging in. */
export interface ResponseLinks {
  /**
   * The token of the link in a message.
   * @param key the key of the message, which all attempts to send it share
   */
  tokenFor(key: string, sentAt: Ms): string;
  /** The key of the message that a token belongs to; null: the token is invalid or has expired. */
  keyOf(token: string, at: Ms): string | null;
}

const KEY_BYTES = 32;
const VALID_MS = 86_400_000;

const linkFile = z.object({
  signingKey: z.base64url().refine((key) => Buffer.from(key, 'base64url').length === KEY_BYTES),
});

export const createResponseLinks = (signingKey: string): ResponseLinks => {
  const secret = Buffer.from(signingKey, 'base64url');
  /** `<key>.<expiry>.<HMAC-SHA-256>` (RFC 2104). */
  const signed = (content: string): string =>
    `${content}.${createHmac('sha256', secret).update(content).digest('base64url')}`;
  return {
    tokenFor: (key, sentAt) => signed(`${key}.${(sentAt + VALID_MS).toString(36)}`),
    keyOf: (token, at) => {
      const content = token.slice(0, token.lastIndexOf('.'));
      const [given, expected] = [Buffer.from(token), Buffer.from(signed(content))];
      if (given.length !== expected.length || !timingSafeEqual(given, expected)) return null;
      const [key = '', expiry = ''] = content.split('.');
      return Number.parseInt(expiry, 36) > at ? key : null;
    },
  };
};

/** The stored signing key, or a new one. */
export const openLinkKey = (objects: Objects): (() => string) => {
  const keys = objects.collection({ name: 'link_key', schema: linkFile.shape.signingKey, idOf: () => 'key' });
  objects.importFile('response-links.json', linkFile, ({ signingKey }) => keys.put(signingKey));
  return () => objects.ensure(keys, () => randomBytes(KEY_BYTES).toString('base64url'));
};
