import path from 'node:path';

import type { AccessReader, Path } from '#lib/config/access.ts';
import { httpOptionsOf } from '#lib/config/http-keys.ts';
import type { HttpKeys } from '#lib/config/http-keys.ts';

import type { Integration } from '../notify/route.ts';
import { warnOfUnused } from './notify-reading.ts';
import type { NotifyReading } from './notify-reading.ts';

/** How an integration reaches its server. */
export type Connection = Pick<Integration, 'authorization' | 'connection'>;

/** Reads settings whose mistakes are faults: a certificate that one receiver lacks must not stop all monitoring. */
export const leniently = <T>({ access, fault }: NotifyReading, read: (access: AccessReader) => T): T =>
  read(access.within(path.join(access.folder, 'quorate.yml'), fault));

const DIRECT: Connection = {
  authorization: null,
  connection: { tls: null, http: { followRedirects: true, headers: {}, proxy: null, oauth2: null } },
};

/** Reads an `http_config`. */
export const httpConnection = (keys: HttpKeys | undefined, at: Path, reading: NotifyReading): Connection => {
  if (keys === undefined) return DIRECT;
  warnOfUnused(keys, ['enable_http2'], at, reading.warn);
  return leniently(reading, (access) => {
    const { authorization, tls } = access.read(keys, at);
    return { authorization, connection: { tls, http: httpOptionsOf(keys, at, access) } };
  });
};

/** Reads the TLS settings for a mail server. @param at the block that has them */
export const mailConnection = (
  keys: HttpKeys['tls_config'],
  at: Path,
  reading: NotifyReading,
): Connection => ({
  authorization: null,
  connection: { tls: leniently(reading, (access) => access.read({ tls_config: keys }, at).tls) },
});
