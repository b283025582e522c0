import { execFileSync } from 'node:child_process';
import { mkdtempSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import type { Ms } from '#lib/model/time.ts';

/** The files that secure a cluster. */
export interface Secrets {
  readonly folder: string;
  readonly ca: string;
  /** Of all members. */
  readonly cert: string;
  readonly key: string;
  /** Has the password or token of Quorate's user. */
  readonly passwordFile: string;
  /** Replaces the members' certificate. */
  issue(addresses: readonly string[], validMs: Ms): void;
}

/** Only `openssl ca` can set the end of a certificate to the second. */
const AUTHORITY = `[ca]
default_ca = own
[own]
database = index.txt
new_certs_dir = .
rand_serial = yes
default_md = sha256
unique_subject = no
policy = any
[any]
commonName = supplied
`;

/** Creates a certificate authority in a new folder, which the caller removes. */
export const createSecrets = (): Secrets => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-secrets-'));
  const at = (name: string): string => path.join(folder, name);
  const openssl = (line: string): void =>
    void execFileSync('openssl', line.split(' '), { cwd: folder, stdio: 'pipe' });
  const newKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';
  writeFileSync(at('ca.cnf'), AUTHORITY);
  writeFileSync(at('index.txt'), '');
  openssl(`req -x509 ${newKey} -keyout ca.key -out ca.pem -days 400 -subj /CN=authority`);
  openssl(`req ${newKey} -keyout member.key -out member.csr -subj /CN=member`);
  return {
    folder,
    ca: at('ca.pem'),
    cert: at('member.pem'),
    key: at('member.key'),
    passwordFile: at('password'),
    issue: (addresses, validMs) => {
      const names = [...addresses, '127.0.0.1'].map((address) => `IP:${address}`).join();
      writeFileSync(at('names.cnf'), `subjectAltName=${names}\nextendedKeyUsage=serverAuth,clientAuth\n`);
      const end = new Date(Date.now() + validMs).toISOString().replace(/[-:T]|\.\d+/g, '');
      openssl(
        `ca -batch -notext -config ca.cnf -cert ca.pem -keyfile ca.key -in member.csr -out next.pem -extfile names.cnf -enddate ${end}`,
      );
      renameSync(at('next.pem'), at('member.pem'));
    },
  };
};
