/** What people may do. Each role may also do what the ones before it may. */
export const ROLES = ['viewer', 'editor', 'administrator'] as const;
export type Role = (typeof ROLES)[number];

/** What an API token is for. */
export const SCOPES = ['read', 'write', 'ingest', 'administer'] as const;
export type Scope = (typeof SCOPES)[number];

/** What the audit log records. */
export const CHANGE_ACTIONS = ['created', 'changed', 'deleted', 'logged-in'] as const;

/** What people make that opens something without a login. */
export const GRANT_KINDS = ['token', 'invitation', 'site', 'observer', 'snippet', 'watchdog'] as const;
export type GrantKind = (typeof GRANT_KINDS)[number];
