import type { Role } from './role.ts';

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
  /** It is another instance, whose token only allows it to report under `name`. */
  readonly reportsAs?: 'site' | 'observer';
}

export const ROLE_PERMISSIONS: Readonly<Record<Role, readonly Permission[]>> = {
  viewer: ['read'],
  editor: ['read', 'ingest', 'write'],
  administrator: ['read', 'ingest', 'write', 'administer'],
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

/** Who has to log in. */
export interface LoginSettings {
  /** Whether everybody has to. */
  readonly isRequired: boolean;
  /** Whether only those have to who come through a proxy. */
  readonly isRequiredIfForwarded?: boolean;
  /** Whether everybody who reaches Quorate may read. */
  readonly isAnonymousReader: boolean;
}

/** Whether a request must show who sends it. */
export const needsLogin = (settings: LoginSettings, isForwarded: boolean): boolean =>
  settings.isRequired || (isForwarded && settings.isRequiredIfForwarded === true);
