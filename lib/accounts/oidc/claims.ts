import { ROLES } from '#lib/model/rights/role.ts';
import type { Role } from '#lib/model/rights/role.ts';

import type { OidcSettings } from '../config/keys.ts';

const MAX_NAME = 63;
const MAX_LOGGED = 2000;

export type Claims = Readonly<Record<string, unknown>>;

/** What a provider has said about a user. */
export interface Profile {
  readonly issuer: string;
  readonly claims: Claims & { readonly sub: string };
  /** Why the claims that the ID token lacks couldn't be read; null: they were, or none was needed. */
  readonly userInfoFailure: string | null;
}

/** Unique for ever, unlike names. */
export interface Identity {
  readonly issuer: string;
  readonly subject: string;
}

/** A user, as the provider describes them. */
export interface ExternalUser {
  readonly identity: Identity;
  readonly name: string;
  /** False if a better name may be among the claims that couldn't be read. */
  readonly isNameKnown: boolean;
  readonly role: Role;
  /** The clusters in which a viewer is an editor. */
  readonly editorOf: readonly string[];
  /** Whether the provider decides about the role, so that it follows changes there. */
  readonly isRoleGiven: boolean;
}

/** The provider has confirmed who a user is, but gives them no role. */
export class NoRoleError extends Error {
  readonly identity: Identity;

  constructor(identity: Identity, message: string) {
    super(message);
    this.identity = identity;
  }
}

/** A claim by its name, which may have dots, or else by a path such as `realm_access.roles`. */
const claimAt = (claims: unknown, path: string): unknown => {
  if (typeof claims !== 'object' || claims === null) return undefined;
  const all = new Map<string, unknown>(Object.entries(claims));
  const nested = all
    .entries()
    .filter(([name]) => path.startsWith(`${name}.`))
    .map(([name, inner]) => claimAt(inner, path.slice(name.length + 1)));
  return all.get(path) ?? nested.find((found) => found !== undefined);
};

const hasRules = ({ roles, editorsByCluster }: OidcSettings): boolean =>
  [...Object.values(roles), ...Object.values(editorsByCluster)].some((values) => values.length > 0);

const missingRoleClaims = (settings: OidcSettings, claims: Claims): string[] => {
  const flags =
    settings.claims.includes('email') && !settings.trustsUnverifiedEmail ? ['email_verified'] : [];
  const needed = hasRules(settings) ? [...settings.claims, ...flags] : [];
  return needed.filter((name) => claimAt(claims, name) === undefined);
};

/** Adds the claims of UserInfo to those of an ID token. `email_verified` only counts for the address that it came with. */
export const withUserInfo = (claims: Profile['claims'], more: Claims): Profile['claims'] => {
  const { email_verified: _verified, ...others } = claims;
  return { ...((more.email ?? claims.email) === claims.email ? claims : others), ...more };
};

/** Whether an ID token has the user's name and all that decides about their role. */
export const isComplete = (settings: OidcSettings, claims: Claims): boolean =>
  claims.preferred_username !== undefined && missingRoleClaims(settings, claims).length === 0;

/** AD FS sends only `upn` by default. */
const nameOf = (claims: Claims): string =>
  [claims.preferred_username, claims.email, claims.name, claims.upn, claims.sub]
    .map((value) => (typeof value === 'string' ? value.replaceAll(/\p{C}/gu, '').trim() : ''))
    .find((value) => value !== '')
    ?.slice(0, MAX_NAME) ?? '';

/** Some providers let users enter any address, and don't say so. Some write the flag as a text. */
const isUnverified = (settings: OidcSettings, claims: Claims, name: string): boolean =>
  name === 'email' &&
  claims.email !== undefined &&
  !settings.trustsUnverifiedEmail &&
  String(claims.email_verified) !== 'true';

/** The highest role that the user's claims give; null: they give none. */
const roleOf = (settings: OidcSettings, claims: Claims): Pick<ExternalUser, 'role' | 'editorOf'> | null => {
  const { roles, editorsByCluster, defaultRole } = settings;
  const values = settings.claims.flatMap((name) =>
    isUnverified(settings, claims, name) ? [] : claimAt(claims, name),
  );
  const hasAny = (wanted: readonly string[]): boolean => wanted.some((value) => values.includes(value));
  const clusters = Object.entries(editorsByCluster).flatMap(([cluster, wanted]) =>
    hasAny(wanted) ? cluster : [],
  );
  const given = ROLES.findLast((role) => hasAny(roles[role]));
  const role = given ?? defaultRole ?? (clusters.length > 0 ? 'viewer' : null);
  return role === null ? null : { role, editorOf: role === 'viewer' ? clusters : [] };
};

/** Why a user may have a role that the claims don't show; null: they show all. */
const whyUnknown = (settings: OidcSettings, { claims, userInfoFailure }: Profile): string | null => {
  const missing = missingRoleClaims(settings, claims);
  const elsewhere = missing.find(
    (name) =>
      claimAt(claims._claim_names, name) !== undefined || (name === 'groups' && claims.hasgroups === true),
  );
  if (elsewhere !== undefined)
    return `the provider left the claim "${elsewhere}" out of the token, as Entra ID does above 200 groups; there, send only the groups assigned to the application, or use app roles`;
  return missing.length === 0 || userInfoFailure === null
    ? null
    : `the ID token has no claim "${missing.join('", "')}", and ${userInfoFailure}`;
};

/** Says what has arrived, so that the administrator can correct the configuration or the provider. */
const whyNoRole = (settings: OidcSettings, claims: Claims, name: string): string => {
  const found = claimAt(claims, name);
  if (found === undefined)
    return `the provider sent no claim "${name}" for ${nameOf(claims)}, only ${JSON.stringify(Object.keys(claims))}; either this user has no value for it, or the provider doesn’t send it for the scopes "${settings.scopes.join(' ')}"`;
  return isUnverified(settings, claims, name)
    ? `the provider hasn’t verified the email of ${nameOf(claims)}, so it gives no role; if users can’t choose their addresses there, set auth.oidc.trust_unverified_email: true`
    : `auth.oidc.roles has none of the ${name} of ${nameOf(claims)}: ${JSON.stringify(found).slice(0, MAX_LOGGED)}`;
};

/**
 * The user whom a provider describes, and what an administrator should know about this login.
 * @throws NoRoleError if the user has no role; Error if that isn't known
 */
export const userOf = (
  settings: OidcSettings,
  profile: Profile,
): { readonly user: ExternalUser; readonly warning: string | null } => {
  const { issuer, claims, userInfoFailure } = profile;
  const [identity, name] = [{ issuer, subject: claims.sub }, nameOf(claims)];
  const roles = roleOf(settings, claims);
  const unknown = whyUnknown(settings, profile);
  if (roles === null && unknown !== null) throw new Error(`the role of ${name} is unknown: ${unknown}`);
  if (roles === null)
    throw new NoRoleError(
      identity,
      settings.claims.map((each) => whyNoRole(settings, claims, each)).join('; '),
    );
  const isNameKnown = userInfoFailure === null || claims.preferred_username !== undefined;
  const ignored = settings.claims.find((each) => isUnverified(settings, claims, each));
  const doubt = unknown ?? (ignored === undefined ? userInfoFailure : whyNoRole(settings, claims, ignored));
  return {
    user: { identity, name, isNameKnown, ...roles, isRoleGiven: hasRules(settings) },
    warning: doubt === null ? null : `${name} got the role ${roles.role}, but ${doubt}`,
  };
};
