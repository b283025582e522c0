import type { Access } from '#lib/model/targets/access.ts';

import type { Refusal } from './refusals.ts';

const hasLogin = ({ authorization, http }: Access): boolean => authorization !== null || http?.oauth2 != null;

/** Whether requests say who we are. Headers may hold a key. */
export const hasCredentials = (access: Access): boolean =>
  hasLogin(access) || Object.keys(access.http?.headers ?? {}).length > 0;

/** What an HTTP status says about our credentials; null: it doesn't refuse them. */
export const refusalBy = (status: number | null, error: string): Refusal | null =>
  status === 401 || status === 403 ? { kind: status === 401 ? 'login' : 'permission', error, status } : null;

/** A check's target stays down during a wait. Only a refused password justifies a long one, since it can lock an account. */
export const asRefusalOfCheck = (refusal: Refusal, access: Access): Refusal =>
  refusal.kind === 'login' && hasLogin(access) ? refusal : { ...refusal, kind: 'passing' };
