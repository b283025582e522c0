import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { WRITE_MS } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';

const PORT = 8080;

/** Three plain HTTP servers, operated like a cluster. Quorate has checks for them. */
export const web: Secured = () => ({
  id: 'web',
  needs: {},
  version: [process.execPath, '--version'],
  size: 3,
  programs: ({ address }) => [
    [process.execPath, path.join(import.meta.dirname, 'web-server.ts'), address, String(PORT)],
  ],
  cluster: (all) => ({ static_configs: [{ targets: all.map(({ address }) => `${address}:${PORT}`) }] }),
  write: async ([first]) => {
    const response = await fetch(`http://${first?.address}:${PORT}`, {
      signal: AbortSignal.timeout(WRITE_MS),
    });
    assert.equal(await response.text(), 'ok');
  },
  clientPort: PORT,
  replicationPort: PORT,
});

/** Makes servers respond with a status. @returns the repair */
export const respondWith = (status: number, members: readonly Member[]): (() => void) => {
  const files = members.map(({ folder }) => path.join(folder, 'status'));
  for (const file of files) writeFileSync(file, String(status));
  return () => files.forEach((file) => rmSync(file));
};
