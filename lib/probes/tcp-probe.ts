import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';

import { greeterOf } from './greetings/greeter.ts';
import type { Login } from './greetings/greeter.ts';
import { countsConnections } from './greetings/greeting.ts';
import { classify, ENDED_FLIGHT, Landing, messageOf, repeatedFailure } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';

const NOT_MYSQL = 'it isn’t MySQL or MariaDB; remove the login from the check';

/**
 * Checks that a port accepts connections, and holds none. A server that counts connections must also greet: while it is
 * frozen, ours would wait in its backlog, and get us banned when it goes on.
 * @param login for MySQL. The greeting is the heartbeat even then.
 */
export const createTcpProber = (
  { host, port }: { readonly host: string; readonly port: number },
  { clock, connector, caller }: ProberOptions,
  login?: Login,
): Prober => {
  const where = `${host}:${port}`;
  const paused = (reason: string): ProbeAnswer => ({
    ...repeatedFailure(clock, reason, null),
    isPaused: true,
    countedBy: 'mysql',
  });
  return {
    probe: (_fresh, done) => {
      const greeter = greeterOf(connector, host, port);
      if (!greeter.mayConnect(login, caller)) {
        done(paused(greeter.pauseReason(login) ?? ''));
        return ENDED_FLIGHT;
      }
      const landing = new Landing(clock, (answer) => {
        const { protocol } = greeter;
        // One greeting in minutes doesn't make it up, or the warning would come and go.
        const reason = answer.outcome === 'ok' && protocol === 'mysql' ? greeter.pauseReason(login) : null;
        if (reason !== null) done(paused(reason));
        else done(countsConnections(protocol) ? { ...answer, countedBy: protocol } : answer);
      });
      const socket = greeter.connect();
      let isAccepted = false;
      socket.once('error', (error) => landing.land(classify(error), withPlace(where, messageOf(error))));
      socket.once('connect', () => {
        isAccepted = true;
        if (login === undefined && !countsConnections(greeter.protocol)) landing.land('ok', null);
        void greeter.leave(socket, login).then((greeting) => {
          if (greeting === null) landing.land('reset', `${where} closed the connection without its greeting`);
          else if (login !== undefined && greeting.protocol !== 'mysql')
            landing.land('http-status', withPlace(where, NOT_MYSQL));
          else if (greeting.ban === null) landing.land('ok', null);
          else landing.land('http-status', withPlace(where, greeting.ban));
        });
      });
      return {
        expire: () => {
          if (landing.hasLanded) return;
          const text = `no ${isAccepted ? 'answer from' : 'connection to'} ${where} after ${landing.elapsedText()}`;
          landing.land('timeout', text, { accepted: isAccepted });
          socket.destroy();
        },
        hasReachedServer: () => isAccepted,
        wait: () => 'ungreeted',
      };
    },
    close: () => undefined,
  };
};
