import type { Connection } from 'pg';

const UNBOUND =
  'it doesn’t use channel binding, which channel_binding=require demands; that needs TLS and SCRAM';

/** Follows a login for `channel_binding=require`. `pg` binds whenever the server offers it, but never insists. */
export const requireChannelBinding = (connection: Connection) => {
  let isOffered = false;
  let isProved = false;
  connection.on('authenticationSASL', ({ mechanisms }: { mechanisms: string[] }) => {
    isOffered = mechanisms.includes('SCRAM-SHA-256-PLUS');
    if (!isOffered) connection.stream.destroy(new Error(UNBOUND));
  });
  // `pg` fails the login if the server's proof in this message is wrong.
  connection.on('authenticationSASLFinal', () => (isProved = isOffered));
  // These listeners come before those of `pg`, so the password isn't sent.
  for (const request of ['authenticationCleartextPassword', 'authenticationMD5Password'])
    connection.on(request, () => connection.stream.destroy(new Error(UNBOUND)));
  return {
    /** Call it after the login. @throws Error if the server let us in without proving itself */
    assertBound: (): void => {
      if (!isProved) throw new Error(UNBOUND);
    },
  };
};
