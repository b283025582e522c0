import type { Role, Scope } from '#lib/model/role.ts';

/** `ingest`: send samples, spans, log lines and alerts. */
export type Permission = 'read' | 'ingest' | 'write' | 'administer';

/** Who makes a request, and what they may do. */
export interface Principal {
  readonly kind: 'local' | 'anonymous' | 'user' | 'token';
  /** Recorded with each change. */
  readonly name: string;
  readonly permissions: readonly Permission[];
  /** The only cluster that it may read; null: all. */
  readonly cluster: string | null;
  /** The clusters in which it may make changes without the permission `write`. */
  readonly editorOf: readonly string[];
  /** The ID of the account; null for all but users. */
  readonly user: string | null;
  /** The ID of the session or the token. */
  readonly credential: string | null;
}

export const ROLE_PERMISSIONS: Readonly<Record<Role, readonly Permission[]>> = {
  viewer: ['read'],
  editor: ['read', 'ingest', 'write'],
  administrator: ['read', 'ingest', 'write', 'administer'],
};

export const SCOPE_PERMISSIONS: Readonly<Record<Scope, readonly Permission[]>> = {
  read: ['read'],
  write: ['read', 'ingest', 'write'],
  ingest: ['ingest'],
  administer: ROLE_PERMISSIONS.administrator,
};

/** Everybody who reaches Quorate while it has no accounts. */
export const LOCAL: Principal = {
  kind: 'local',
  name: 'local',
  permissions: ROLE_PERMISSIONS.administrator,
  cluster: null,
  editorOf: [],
  user: null,
  credential: null,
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
