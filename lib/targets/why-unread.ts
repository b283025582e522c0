import type { MemberAccess } from '#lib/consensus/readings/adapter.ts';
import { mostTelling } from '#lib/detection/service/telling-failure.ts';
import type { SystemFailure } from '#lib/detection/service/telling-failure.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { missingAccess } from '#lib/model/targets/missing-access.ts';
import type { MissingAccess } from '#lib/model/targets/missing-access.ts';

/** Why no system was detected at an address. Empty: there is no sign of one. */
export interface Unread {
  /** The id of the system that is there, but can't be read. */
  readonly recognized?: string | undefined;
  /** Why it can't, verbatim. */
  readonly error?: string | undefined;
  readonly missing?: MissingAccess | undefined;
}

/**
 * Picks from the failures of all systems what the user must know.
 * @param rejecting the systems in whose own protocol the server has rejected the login
 * @param protocol the one that the address is known to speak; null: it is another than HTTP
 */
export const whyUnread = (
  failures: readonly SystemFailure[],
  rejecting: ReadonlySet<string>,
  protocol: string | null,
  { address, access }: MemberAccess,
): Unread => {
  const isKnown = protocol !== null && protocol !== 'http';
  const own = failures.filter(
    ({ kind, system }) => kind === 'denial' || rejecting.has(system) || (isKnown && kind === 'request'),
  );
  // In one protocol, a later system is a more general one, so the others' denials say less than its failure.
  const failure = isKnown && own.at(-1)?.kind === 'request' ? own.at(-1) : mostTelling(own);
  // Until a server lets us in, the systems that share its protocol can't be told apart.
  const general = isKnown ? systemOf(protocol)?.id : undefined;
  if (failure === undefined)
    return {
      recognized: general,
      error: isKnown ? failures.at(-1)?.error : undefined,
      missing: missingAccess(failures.map(({ error }) => error)),
    };
  const { error, kind } = failure;
  const isRejected = rejecting.has(failure.system);
  const signed = missingAccess([error]);
  const isAnonymous = access.authorization === null && signed?.what === 'encryption';
  const login = { what: 'login', reason: error.replace(`${address}: `, '') } as const;
  const missing = isAnonymous ? login : (signed ?? (isRejected ? login : undefined));
  const system = (kind === 'denial' && missing?.what !== 'login' ? undefined : general) ?? failure.system;
  return { recognized: system, error, missing: missing && { ...missing, system } };
};
