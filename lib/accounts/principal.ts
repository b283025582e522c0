import { ROLE_PERMISSIONS } from '#lib/model/rights/principal.ts';
import type { LoginSettings, Permission, Principal } from '#lib/model/rights/principal.ts';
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

/** Why somebody without a session or token is refused. @param remedy what they can do themselves */
export const loginNeeded = ({ isRequired }: LoginSettings, remedy: string): string =>
  isRequired
    ? remedy
    : `this request came through a proxy, so it needs a login: ${remedy}. If the proxy asks for a login itself, set auth.accounts: false in quorate.yml`;

/**
 * Why somebody may not send data to a port of `listen_push`; null: they may.
 * @param sender null: its API token isn't valid
 */
export const senderRefusal = (sender: Principal | null, settings: LoginSettings): SenderRefusal | null => {
  if (sender === null)
    return { status: 401, message: 'this API token isn’t valid: it is unknown, revoked or has expired' };
  if (sender.permissions.includes('ingest')) return null;
  return sender.kind === 'anonymous'
    ? { status: 401, message: loginNeeded(settings, 'send an API token as "Authorization: Bearer TOKEN"') }
    : { status: 403, message: `the API token "${sender.name}" may not send data` };
};

/** Why a sender is rejected, with the HTTP status. */
export interface SenderRefusal {
  readonly status: number;
  readonly message: string;
}
