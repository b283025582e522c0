import { ROLE_PERMISSIONS } from '#lib/model/rights/principal.ts';
import type { Permission, Principal } from '#lib/model/rights/principal.ts';
import type { Scope } from '#lib/model/rights/role.ts';

export const SCOPE_PERMISSIONS: Readonly<Record<Scope, readonly Permission[]>> = {
  read: ['read'],
  write: ['read', 'ingest', 'write'],
  ingest: ['ingest'],
  administer: ROLE_PERMISSIONS.administrator,
};

/** @param mayRead whether people without an account may read */
export const anonymous = (mayRead: boolean): Principal => ({
  kind: 'anonymous',
  name: 'anonymous',
  permissions: mayRead ? ROLE_PERMISSIONS.viewer : [],
  cluster: null,
  editorOf: [],
  user: null,
  credential: null,
});

/**
 * Why somebody may not send data to a port of `listen_push`; null: they may.
 * @param sender null: its API token isn't valid
 */
export const senderRefusal = (sender: Principal | null): SenderRefusal | null => {
  if (sender === null)
    return { status: 401, message: 'this API token isn’t valid: it is unknown, revoked or has expired' };
  if (sender.permissions.includes('ingest')) return null;
  return sender.kind === 'anonymous'
    ? { status: 401, message: 'send an API token as "Authorization: Bearer TOKEN"' }
    : { status: 403, message: `the API token "${sender.name}" may not send data` };
};

/** Why a sender is rejected, with the HTTP status. */
export interface SenderRefusal {
  readonly status: number;
  readonly message: string;
}
