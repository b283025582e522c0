import type { ServerResponse } from 'node:http';
import type { Server, Socket } from 'node:net';

import { MACHINE, usageOf } from './shared-usage.ts';
import { limitReached } from './troubles.ts';

/** Keeps connections from taking the open files that storage, pages and notifications need. */

const MAX_RESERVE = 1024;
const MAX_BRIEF = 2048;
const USABLE = MACHINE.openFiles - Math.min(MAX_RESERVE, Math.max(192, MACHINE.openFiles / 4));
/** For connections that last for one request. */
const BRIEF = Math.min(MAX_BRIEF, USABLE / 2);
/** So many clients are accepted from the reserve. */
const MIN_INCOMING = 64;

/** Up to how many connections one is kept between requests, opened, and opened to detect a failure. */
const CEILINGS = { idle: USABLE - BRIEF, usual: USABLE - BRIEF / 2, urgent: USABLE };

/** Connections that this process has opened. */
export const outgoingConnections = usageOf('outgoing');
const incoming = usageOf('incoming');
const connections = (): number => outgoingConnections.total() + incoming.total();

/** Whether a connection of this kind may take an open file now. */
export const hasFileFor = (kind: keyof typeof CEILINGS): boolean => connections() < CEILINGS[kind];

/** Whether the text of an error says that this machine, and not the other side, had no open file left. */
export const isOutOfFiles = (error: string): boolean =>
  /^\S*(?: to \S+)? ?(?:connect|getaddrinfo) E[MN]FILE\b/.test(error);

/** How to get enough open files for so many connections. */
export const openFilesRemedy = (wanted: number): string => {
  const needed = 2 ** Math.ceil(Math.log2(wanted + MAX_RESERVE + MAX_BRIEF));
  return `raise the limit from ${MACHINE.openFiles} to ${needed} (ulimit -n, or LimitNOFILE of systemd)`;
};

/** Whether so many connections can stay open between requests. */
export const canKeepOpen = (wanted: number): boolean => wanted <= CEILINGS.idle;

const report = (what: string, wanted: number): void =>
  limitReached('open files', `${what}; ${openFilesRemedy(wanted)}`);

/** Reports what happens for lack of open files, such as `scrapes are skipped`. */
export const reportNoFiles = (what: string): void =>
  report(what, Math.max(connections(), Number.isFinite(USABLE) ? MACHINE.openFiles : 0));

/** Reports it if the limit is too low to keep so many connections to targets. */
export const compareOpenFiles = (wanted: number): void => {
  if (!canKeepOpen(wanted))
    report(`the targets need about ${wanted} connections, and not all can stay open`, wanted);
};

/** Makes a server refuse connections beyond `most`, and those that would use up the reserve. */
export const limitConnections = (server: Server, most: number): void => {
  server.maxConnections = most;
  server.on('drop', () => limitReached('connections', `a port refuses clients, because it has ${most}`));
  let own = 0;
  const count = (amount: number): void => {
    own += amount;
    incoming.add(amount);
  };
  server.on('connection', (socket: Socket) => {
    if (own < MIN_INCOMING || hasFileFor('usual')) {
      count(1);
      socket.once('close', () => count(-1));
      return;
    }
    reportNoFiles('clients are refused');
    socket.destroy();
  });
};

/** Ends the connection after this response if open files are scarce, so that all clients get their turn. */
export const closeIfScarce = (response: ServerResponse): void => {
  if (!hasFileFor('idle')) response.setHeader('connection', 'close');
};
