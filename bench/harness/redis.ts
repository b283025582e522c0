import { existsSync, writeFileSync } from 'node:fs';

/** `REDIS` may name a `valkey-server`. */
export const REDIS = process.env.REDIS ?? '/usr/bin/redis-server';

/** Writes the configuration of a server or Sentinel once: it rewrites the file itself. @returns its command */
export const redisCommand = (
  folder: string,
  host: string,
  port: number,
  settings: readonly string[],
): string[] => {
  const file = `${folder}/${port}.conf`;
  if (!existsSync(file))
    writeFileSync(file, [`dir ${folder}`, `bind ${host}`, `port ${port}`, ...settings, ''].join('\n'));
  return [REDIS, file, ...(settings.some((line) => line.startsWith('sentinel ')) ? ['--sentinel'] : [])];
};
