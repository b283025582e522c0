import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { createSecureContext, getCiphers, TLSSocket } from 'node:tls';
import type { SecureContextOptions } from 'node:tls';

import { messageOf } from '#lib/model/message-of.ts';

/** The TLS settings of our own port. */
export interface ServerTls {
  readonly context: SecureContextOptions & { readonly cert: string; readonly key: string };
  /** What becomes of the certificates of clients. */
  readonly clients: {
    readonly isRequested: boolean;
    readonly isRequired: boolean;
    readonly isVerified: boolean;
  };
  /** A client's certificate needs one of these names; null: any will do. */
  readonly allowedNames: readonly string[] | null;
}

/** @param name as OpenSSL writes it */
export const isKnownCipher = (name: string): boolean => getCiphers().includes(name.toLowerCase());

/** @throws Error if a server can't use the certificate with the key */
export const assertUsable = (context: ServerTls['context']): void => {
  const { cert, key } = context;
  try {
    createSecureContext(context);
    // OpenSSL accepts a key of another type, and then fails every handshake.
    if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key)))
      throw new Error('key type mismatch');
  } catch (cause) {
    throw new Error(`give a certificate and its own unencrypted key, in PEM format (${messageOf(cause)})`, {
      cause,
    });
  }
};

/** When the server's certificate expires. */
export const expiryOf = ({ context }: ServerTls): Date => new X509Certificate(context.cert).validToDate;

/** Whether a client has the certificate that the settings ask for. */
export const isAllowed = (socket: Socket, { clients, allowedNames }: ServerTls): boolean => {
  if (!(socket instanceof TLSSocket) || socket.destroyed) return false;
  const { raw, subjectaltname = '' } = socket.getPeerCertificate();
  if (raw === undefined) return !clients.isRequired;
  if (clients.isVerified && !socket.authorized) return false;
  // Node.js escapes commas within a name.
  const names = subjectaltname.split(', ').map((name) => name.replace(/^(?:DNS|IP Address|email|URI):/, ''));
  return allowedNames?.some((name) => names.includes(name)) ?? true;
};
