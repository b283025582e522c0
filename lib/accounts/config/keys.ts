import { createHash } from 'node:crypto';

import { z } from 'zod';

import type { AccessReader } from '#lib/config/access.ts';
import { transportKeys, transportOf } from '#lib/config/http-keys.ts';
import { subnet } from '#lib/config/subnet.ts';
import { ROLES, SCOPES } from '#lib/model/rights/role.ts';
import type { Role, Scope } from '#lib/model/rights/role.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { flag } from '#lib/model/yaml/scalar.ts';

const text = z.string().min(1);
const names = z.array(text).default([]);
const SECRET_METHODS = ['client_secret_basic', 'client_secret_post'] as const;

/** The block `auth`: who may use Quorate. */
export const authKeys = z.strictObject({
  accounts: flag.optional(),
  anonymous_reading: flag.default(false),
  /** Reverse proxies on other machines, whose `X-Forwarded-For` says who the client is. */
  trusted_proxies: z.array(subnet).default([]),
  /** API tokens for programs that are set up together with Quorate. */
  tokens: z
    .array(
      z.strictObject({
        name: text.max(63),
        token: text
          .optional()
          .describe('The token itself, usually as `!env NAME`, in place of `token_file`.'),
        token_file: text.optional(),
        scope: z.enum(SCOPES),
        cluster: text.optional(),
        editor_of: names,
      }),
    )
    .default([]),
  oidc: z
    .strictObject({
      /** Shown on the login page. */
      name: text.max(40).default('OpenID Connect'),
      issuer: z.url({ protocol: /^https?$/ }),
      client_id: text,
      client_secret: text.optional(),
      client_secret_file: text.optional(),
      token_endpoint_auth_method: z
        .enum(SECRET_METHODS)
        .optional()
        .describe('How the secret is sent to the provider. By default in a header, if it offers that.'),
      scopes: z.array(text).default(['openid', 'profile', 'email']),
      trust_unverified_email: flag
        .default(false)
        .describe(
          'Whether the claim `email` gives a role even if the provider hasn’t verified it. Set it only if users can’t choose their addresses.',
        ),
      end_session: flag
        .default(true)
        .describe('Whether a logout also ends the session at the provider, if it offers that.'),
      post_logout_redirect_uri: z
        .url({ protocol: /^https?$/ })
        .optional()
        .describe(
          'Where the provider sends the browser after a logout. It must be registered there. By default, it shows a page of its own.',
        ),
      ...transportKeys,
      /** The role of users who have none of the values below; absent: they can't log in. */
      default_role: z.enum(ROLES).optional(),
      /** Which values of a claim give which role. */
      roles: z
        .strictObject({
          claim: z.union([text, z.array(text).min(1)]).default('groups'),
          viewer: names,
          editor: names,
          administrator: names,
          /** The values that make a user an editor, by cluster. */
          editor_of: z.record(text, names).default({}),
        })
        .optional(),
    })
    .optional(),
});

/** An OpenID provider, by which users log in. */
export interface OidcSettings {
  readonly name: string;
  readonly issuer: string;
  readonly clientId: string;
  /** Null for a public client. */
  readonly clientSecret: string | null;
  /** Null: by what the provider offers. */
  readonly secretMethod: (typeof SECRET_METHODS)[number] | null;
  readonly scopes: readonly string[];
  readonly defaultRole: Role | null;
  /** The way to the provider. */
  readonly access: Access;
  /** Whether a logout goes on at the provider. */
  readonly endsSession: boolean;
  /** Null: the provider's own page. */
  readonly afterLogoutUrl: string | null;
  readonly trustsUnverifiedEmail: boolean;
  /** The claims that decide about roles. */
  readonly claims: readonly string[];
  /** Their values that give a role. */
  readonly roles: Readonly<Record<Role, readonly string[]>>;
  /** Their values that make a viewer an editor of a cluster. */
  readonly editorsByCluster: Readonly<Record<string, readonly string[]>>;
}

/** An API token in a file. */
export interface GivenToken {
  readonly name: string;
  /** SHA-256 in hexadecimal. */
  readonly hash: string;
  readonly scope: Scope;
  /** The only cluster that it may read; null: all. */
  readonly cluster: string | null;
  /** The clusters in which a token to read may make changes. */
  readonly editorOf: readonly string[];
}

export interface AuthConfig {
  /** Whether people need an account; null: only those who come from another machine or through a proxy. */
  readonly accounts: boolean | null;
  /** Whether everybody who reaches Quorate may read. */
  readonly anonymousReading: boolean;
  /** Addresses and CIDRs. */
  readonly trustedProxies: readonly string[];
  readonly tokens: readonly GivenToken[];
  readonly oidc: OidcSettings | null;
}

/** Anybody can sign up at these issuers. The last one is that of personal Microsoft accounts. */
const PUBLIC_ISSUERS = [
  'https://accounts.google.com',
  'https://appleid.apple.com',
  'https://gitlab.com',
  'https://slack.com',
  'https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0',
];

const NO_ROLES = { claim: 'groups', viewer: [], editor: [], administrator: [], editor_of: {} };

export const authConfig = (
  from: z.output<typeof authKeys> | null | undefined,
  access: AccessReader,
): AuthConfig => {
  const oidc = from?.oidc;
  const { claim, editor_of: editorsByCluster, ...roles } = oidc?.roles ?? NO_ROLES;
  if (oidc?.trust_unverified_email === true && ![claim].flat().includes('email'))
    access.report(
      ['auth', 'oidc', 'trust_unverified_email'],
      'trust_unverified_email needs email in roles.claim',
    );
  if (
    oidc &&
    (oidc.roles ?? oidc.default_role) === undefined &&
    PUBLIC_ISSUERS.includes(oidc.issuer.replace(/\/$/, ''))
  )
    access.report(
      ['auth', 'oidc', 'issuer'],
      'anybody can get an account at this provider, and could then read everything. Set roles, or default_role if it lets only your own people into this application',
    );
  if (oidc?.post_logout_redirect_uri !== undefined && !oidc.end_session)
    access.report(
      ['auth', 'oidc', 'post_logout_redirect_uri'],
      'post_logout_redirect_uri needs end_session: true',
    );
  return {
    accounts: from?.accounts ?? null,
    anonymousReading: from?.anonymous_reading ?? false,
    trustedProxies: from?.trusted_proxies ?? [],
    tokens: (from?.tokens ?? []).flatMap(
      ({ name, scope, cluster = null, editor_of: editorOf, ...file }, i) => {
        const at = ['auth', 'tokens', i];
        if (cluster !== null && scope !== 'read')
          access.report(at, 'only tokens to read can be for one cluster');
        if (editorOf.length > 0 && (scope !== 'read' || cluster !== null))
          access.report(at, 'editor_of needs scope: read, without cluster');
        if (file.token === undefined && file.token_file === undefined)
          access.report(at, 'give token or token_file');
        const token = access.token(file, at);
        if (token === null) return [];
        return [{ name, scope, cluster, editorOf, hash: createHash('sha256').update(token).digest('hex') }];
      },
    ),
    oidc:
      oidc === undefined
        ? null
        : {
            name: oidc.name,
            issuer: oidc.issuer,
            clientId: oidc.client_id,
            clientSecret: access.text(oidc, 'client_secret', ['auth', 'oidc']),
            secretMethod: oidc.token_endpoint_auth_method ?? null,
            scopes: [...new Set(['openid', ...oidc.scopes])],
            access: transportOf(oidc, ['auth', 'oidc'], access, false),
            endsSession: oidc.end_session,
            afterLogoutUrl: oidc.post_logout_redirect_uri ?? null,
            // Without any rule for roles, everybody whom the provider knows may read.
            defaultRole: oidc.default_role ?? (oidc.roles === undefined ? 'viewer' : null),
            claims: [claim].flat(),
            trustsUnverifiedEmail: oidc.trust_unverified_email,
            roles,
            editorsByCluster,
          },
  };
};
