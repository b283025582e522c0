import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { startProgram } from './program.ts';

const NGINX = '/usr/sbin/nginx';

/** Why tests with nginx are skipped; null: they aren't. */
export const noNginx: string | null = existsSync(NGINX) ? null : `not installed: ${NGINX}`;

/** Starts nginx on a loopback port. It answers with 404 outside of the given `location` block. */
export const startNginx = async (port: number, location: string): Promise<{ stop(): Promise<void> }> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-nginx-'));
  chmodSync(folder, 0o755); // started by root, its workers run as nobody
  const buffers = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${name};`,
  );
  writeFileSync(
    path.join(folder, 'nginx.conf'),
    `daemon off; pid nginx.pid; error_log stderr; events {}
    http {
      access_log off; ${buffers.join(' ')}
      server {
        listen 127.0.0.1:${port};
        location / { return 404; }
        ${location}
      }
    }`,
  );
  const nginx = startProgram([NGINX, '-p', folder, '-c', 'nginx.conf'], { stdio: 'inherit' });
  await nginx.ready(() => fetch(`http://127.0.0.1:${port}/`, { redirect: 'manual' }).then(() => true));
  return {
    stop: async () => {
      await nginx.stop('SIGTERM'); // so that its workers end, too
      rmSync(folder, { recursive: true, force: true });
    },
  };
};
