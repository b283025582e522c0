/** Errors don't quote bodies, except for etcd's own short reasons. */
const REASON =
  /etcdserver: [a-zA-Z :,]{1,100}|CommonName of client sending a request against gateway[a-z ]{1,60}|not current leader/;

/** etcd's own reason for an error, in a body or in a message that quotes one; undefined: there is none. */
export const etcdReasonIn = (text: string): string | undefined => REASON.exec(text)?.[0];

/** A learner says this to all but a few requests, including a login. */
const OF_A_LEARNER = 'not supported for learner';

/** What the `Authorization` header holds: the token of a login, or the user and the password themselves. */
export type Credential = 'token' | 'password';

/**
 * What a response at etcd's address asks for; null: no other credential would help. Only a proxy gets the password,
 * because etcd takes that header for a token, and may write it to its log.
 * @param sent the `Authorization` header of the request; null: it had none
 * @param text the body, or a message that quotes it
 */
export const credentialWanted = (
  sent: string | null,
  status: number | null,
  text: string,
): Credential | null => {
  // A login has the password in its body, so another server must not bring it about.
  if (etcdReasonIn(text) === undefined && (sent === null || sent.startsWith('Basic ')))
    return sent === null && (status === 401 || status === 403) ? 'password' : null;
  // 400: there is no token, or it is from before a change of users.
  return (status === 400 || status === 401) && !text.includes(OF_A_LEARNER) ? 'token' : null;
};
