import { createSecureContext } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';

import { tlsOptions } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';

type SecureOptions = ReturnType<typeof tlsOptions> & Pick<ConnectionOptions, 'secureContext'>;

const known = new WeakMap<object, SecureOptions>();

/** `tlsOptions` with certificates and keys that are parsed once, instead of for each connection. */
export const secureOptions = (access: Access): SecureOptions => {
  const key = access.tls ?? access;
  const before = known.get(key);
  if (before !== undefined) return before;
  const options = tlsOptions(access);
  try {
    const parsed = { ...options, secureContext: createSecureContext(options) };
    known.set(key, parsed);
    return parsed;
  } catch {
    return options; // connecting reports the same error, where callers expect it
  }
};
