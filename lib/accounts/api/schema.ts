import type {
  PublicKeyCredentialCreationOptionsJSON,
  PublicKeyCredentialRequestOptionsJSON,
} from '@simplewebauthn/browser';
import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';
import { CHANGE_ACTIONS, GRANT_KINDS, ROLES, SCOPES } from '#lib/model/rights/role.ts';

/** Schemas of accounts, sessions and API tokens. */

const name = z
  .string()
  .trim()
  .min(1)
  .max(63)
  .regex(/^[^\p{C}]*$/u, 'must not contain control characters');
export const AccountNameSchema = name;
const MIN_PASSWORD = 12;
const password = z.string().min(MIN_PASSWORD, `needs at least ${MIN_PASSWORD} characters`).max(200);
const secret = z.string().min(1).max(200);
/** The clusters in which a viewer, or a token to read, may make changes. */
const editorOf = z.array(z.string()).readonly();
const sentEditorOf = z.array(z.string().min(1).max(63)).max(1000).default([]);
/** Whether the user logs in through the OpenID provider, and therefore has no password or passkeys. */
const isExternal = z.boolean();

/** Who reads the page. */
export const SessionSchema = z.object({
  /** Whether people need an account. */
  accounts: z.boolean(),
  /** Whether nobody needs one although others can reach Quorate: by its address, or by a reverse proxy. */
  isExposed: z.boolean(),
  /** Null: nobody has logged in. */
  user: z.object({ id: z.string(), name: z.string(), role: z.enum(ROLES), editorOf, isExternal }).nullable(),
});
export type SessionDto = z.infer<typeof SessionSchema>;

export const LoginSchema = z.object({ name: z.string().max(200), password: z.string().max(200) });
export const InvitationRequestSchema = z.object({ secret });
/** What a link is for. Without a name, the new user chooses one. */
export const InvitationSchema = z.object({ name: z.string().nullable(), role: z.enum(ROLES) });
export const AcceptanceSchema = z.object({ secret, name: name.nullable(), password });
export const PasswordSchema = z.object({ current: z.string().max(200), password });

export const RoleSchema = z
  .object({ role: z.enum(ROLES), editorOf: sentEditorOf })
  .refine((given) => given.role === 'viewer' || given.editorOf.length === 0, {
    path: ['editorOf'],
    error: 'is only for viewers; editors and administrators can change all clusters',
  });
export const UserDraftSchema = RoleSchema.safeExtend({ name });
export const UserSchema = z.object({
  id: z.string(),
  name: z.string(),
  role: z.enum(ROLES),
  editorOf,
  createdAt: instant,
  /** Null: without a session. */
  lastSeenAt: instant.nullable(),
  /** False until the user has opened the link. */
  hasPassword: z.boolean(),
  isExternal,
});
export type UserDto = z.infer<typeof UserSchema>;
export const UsersSchema = z.object({ users: z.array(UserSchema) });
/** `link`: where the user chooses a password. It is valid once, for three days, and can't be read again. */
export const NewUserSchema = z.object({ id: z.string(), link: z.string() });

export const SessionsSchema = z.object({
  sessions: z.array(
    z.object({
      id: z.string(),
      user: z.string(),
      browser: z.string(),
      address: z.string(),
      createdAt: instant,
      lastUsedAt: instant,
      /** Whether it is the reader's own. */
      isCurrent: z.boolean(),
    }),
  ),
});

export const TokenDraftSchema = z
  .object({
    name,
    scope: z.enum(SCOPES),
    /** The only cluster that it may read; null: all. */
    cluster: z.string().min(1).nullable().default(null),
    editorOf: sentEditorOf,
    /** Null: it doesn't expire. */
    days: z.int().min(1).max(3650).nullable(),
  })
  .refine(({ scope, cluster }) => cluster === null || scope === 'read', {
    path: ['cluster'],
    error: 'only tokens to read can be for one cluster',
  })
  .refine((given) => given.editorOf.length === 0 || (given.scope === 'read' && given.cluster === null), {
    path: ['editorOf'],
    error: 'is only for tokens that read all clusters',
  });
export const TokensSchema = z.object({
  tokens: z.array(
    z.object({
      /** Null: it is in the configuration file. */
      id: z.string().nullable(),
      name: z.string(),
      scope: z.enum(SCOPES),
      cluster: z.string().nullable(),
      editorOf,
      createdBy: z.string().nullable(),
      createdAt: instant.nullable(),
      expiresAt: instant.nullable(),
      isExpired: z.boolean(),
      /** Its maker has left or has a lower role. It works again once it is taken over. */
      isStopped: z.boolean(),
      lastUsedAt: instant.nullable(),
    }),
  ),
});
/** `token` can't be read again. */
export const NewTokenSchema = z.object({ id: z.string(), token: z.string() });

/** A token or link that somebody has made. The `id` of an invitation is that of its account. */
const GrantSchema = z.object({
  kind: z.enum(GRANT_KINDS),
  id: z.string(),
  name: z.string(),
  createdBy: z.string().nullable(),
  /** False: it still works. */
  isStopped: z.boolean(),
});
export type GrantDto = z.infer<typeof GrantSchema>;
export const GrantsSchema = z.object({ grants: z.array(GrantSchema) });
/** `unattributed`: how many links are older than the record of makers. They keep working, whoever made them. */
export const LostGrantsSchema = GrantsSchema.extend({ unattributed: z.int() });

/** Who changed what, the newest first. `before` and `after` are YAML without secrets. */
export const AuditSchema = z.object({
  changes: z.array(
    z.object({
      id: z.int(),
      at: instant,
      actor: z.string(),
      by: z.enum(['local', 'anonymous', 'user', 'token']),
      action: z.enum(CHANGE_ACTIONS),
      kind: z.string(),
      subject: z.string(),
      before: z.string().nullable(),
      after: z.string().nullable(),
    }),
  ),
  next: z.string().nullable(),
});
export type AuditDto = z.infer<typeof AuditSchema>;

/** What browsers and authenticators exchange, as `toJSON` of the Web Authentication API writes it. */
const credential = {
  id: z.string(),
  rawId: z.string(),
  type: z.literal('public-key'),
};
export const PasskeyRegistrationSchema = z.object({
  ...credential,
  response: z.object({ clientDataJSON: z.string(), attestationObject: z.string() }),
});
export const PasskeyLoginSchema = z.object({
  ...credential,
  response: z.object({ clientDataJSON: z.string(), authenticatorData: z.string(), signature: z.string() }),
});
export const PasskeyCreationOptionsSchema = z.object({
  options: z.custom<PublicKeyCredentialCreationOptionsJSON>(),
});
export const PasskeyLoginOptionsSchema = z.object({
  options: z.custom<PublicKeyCredentialRequestOptionsJSON>(),
});
export const PasskeysSchema = z.object({
  passkeys: z.array(z.object({ id: z.string(), browser: z.string(), createdAt: instant })),
});

/** A site or an observer. Its name is part of addresses, labels and commands. */
export const ReporterDraftSchema = z.object({
  name: z
    .string()
    .trim()
    .regex(
      /^[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}$/u,
      'use up to 63 letters, digits, dots, dashes and underscores, and start with a letter or digit',
    ),
});
export const NewReporterSchema = z.object({ name: z.string(), token: z.string() });
