import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { DetailedPeerCertificate } from 'node:tls';

import type { Access } from '#lib/model/targets/access.ts';
import type { Expiries } from '#lib/model/targets/certificate.ts';

/** A root is its own issuer, so a chain has no end. */
const MAX_CHAIN = 10;
const MAX_PLACES = 50_000;

const expiryOf = (certificate: Partial<DetailedPeerCertificate> | null | undefined, depth = 0): number =>
  certificate?.valid_to === undefined || depth === MAX_CHAIN
    ? Infinity
    : Math.min(Date.parse(certificate.valid_to), expiryOf(certificate.issuerCertificate, depth + 1));

/** Jobs may ask one port for different names, and show it different certificates. These end in their signatures. */
const keyOf = (host: string, port: number, { tls }: Access): string =>
  `${host.replace(/^\[|\]$/g, '')} ${port} ${tls?.serverName ?? ''} ${tls?.cert?.split('-----END')[0]?.slice(-40) ?? ''}`;

/** Remembers the expiry dates in the last TLS handshake with each address. */
export const createCertificates = () => {
  const seen = new Map<string, Expiries>();
  return {
    /** Call it after the handshake. Other sockets are ignored. */
    note: (host: string, port: number, access: Access, socket: Socket): void => {
      if (!(socket instanceof TLSSocket)) return;
      const server = expiryOf(socket.getPeerCertificate(true));
      if (!Number.isFinite(server)) return; // a resumed session
      const client = expiryOf(socket.getCertificate());
      if (seen.size >= MAX_PLACES) seen.clear();
      seen.set(keyOf(host, port, access), { server, client: Number.isFinite(client) ? client : null });
    },
    of: (host: string, port: number, access: Access): Expiries | undefined =>
      seen.get(keyOf(host, port, access)),
  };
};
