import type { Ms } from '#lib/model/time.ts';

import type { Simulation } from './simulate.ts';

/** What member `i` responds to a path or a command; undefined: it has no such thing. */
export type Respond = (i: number, request: string, tMs: Ms) => string | object | undefined;

export const responding = (respond: Respond): Simulation['respond'] => (member, target, tMs) => {
  const request =
    'url' in target
      ? new URL(target.url).pathname
      : 'request' in target
        ? target.request
        : 'send' in target
          ? target.send
          : '';
  const body = respond(Number(member.slice(1)), request ?? '', tMs);
  if (body === undefined) return { outcome: 'http-status', status: 404 };
  const status = request === '/leader' && member !== 'n1' ? 503 : 200;
  return { status, body: typeof body === 'string' ? body : JSON.stringify(body) };
};

export const resp = (value: unknown): string => {
  if (typeof value !== 'object' || value === null) return `$${String(value).length}\r\n${String(value)}\r\n`;
  const items: unknown[] = Array.isArray(value) ? value : Object.entries(value).flat();
  return `*${items.length}\r\n${items.map(resp).join('')}`;
};
const idOf = (i: number): string => String(i).repeat(40);
export const REPLICA = 'role:slave\nmaster_host:10.77.0.1\nmaster_port:7000\nmaster_link_status:up\n';

/** The master 1, its replicas 2 and 3, and the sentinels 4 to 6. */
export const sentinels =
  ({ info = (_tMs: Ms): string => '', setting = '-NOPERM\r\n', quorum = 2, silentMs = 300 }): Respond =>
  (i, request, tMs) => {
    if (request.startsWith('CONFIG')) return setting;
    if (i <= 3) return i === 1 ? `role:master\n${info(tMs)}` : REPLICA;
    if (request.startsWith('INFO')) return 'sentinel_masters:1\nmaster0:name=m,status=ok\n';
    const peer = (n: number) => ({
      ip: `10.77.0.${n}`,
      port: 7000,
      runid: idOf(n),
      'last-ok-ping-reply': n <= 3 ? silentMs : 300,
    });
    const others = [4, 5, 6].filter((n) => n !== i).map(peer);
    const master = { ...peer(1), 'config-epoch': 1, quorum };
    return [idOf(i), ['10.77.0.1', 7000], master, [2, 3].map(peer), others].map(resp).join('');
  };

/** The masters 1 to 3, and their replicas 4 to 6. */
export const shards =
  (stateLater = 'ok'): Respond =>
  (own, _request, tMs) => {
    const lines = [1, 2, 3, 4, 5, 6].map((i) => {
      const role = i <= 3 ? 'master -' : `slave ${idOf(i - 3)}`;
      const slots = i <= 3 ? ` ${i}00-${i}99 [5-<-${idOf(1)}]` : '';
      return `${idOf(i)} 10.77.0.${i}:7000@17000,host ${i === own ? 'myself,' : ''}${role} 0 0 ${i} connected${slots}\n`;
    });
    return `${own <= 3 ? 'role:master\n' : REPLICA}cluster_enabled:1\ncluster_state:${tMs < 0 ? 'ok' : stateLater}\n${lines.join('')}`;
  };
