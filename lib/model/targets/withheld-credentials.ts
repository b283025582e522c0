import { hasPassword } from './access.ts';
import type { Access } from './access.ts';

export type CredentialKind = 'password' | 'token';

/** How a server or its proxy asks for credentials. Some proxies redirect to their login page. */
const ASKING: readonly number[] = [401, 403, 302, 303];

/** Withholds the credentials until a server asks for them. One that doesn't expect them may write them to its log. */
export const onlyIfAsked = (access: Access): Access =>
  access.authorization === null ? access : { ...access, askedBy: ASKING };

/** @param expected the credentials that the server gets without asking */
export const accessFor = (expected: readonly CredentialKind[] | undefined, access: Access): Access => {
  if (expected?.includes(hasPassword(access) ? 'password' : 'token') !== true) return onlyIfAsked(access);
  return access.askedBy === undefined ? access : { ...access, askedBy: undefined };
};

/** The access for a request that hasn't been asked for credentials. */
export const unasked = (access: Access): Access =>
  access.askedBy === undefined ? access : { ...access, authorization: null };

/** Whether a response asks for credentials that were withheld. */
export const isAsked = ({ askedBy }: Access, status: number | null): boolean =>
  status !== null && askedBy?.includes(status) === true;
