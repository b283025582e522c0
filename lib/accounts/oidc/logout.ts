import type { OidcSettings } from '../config/keys.ts';

/** Servers refuse long addresses, and a token with many groups has several kilobytes. */
const MAX_HINT_LENGTH = 6000;
const COGNITO = /^https:\/\/[\w-]*cognito-idp\.[\w-]+\.amazonaws\./;

/** The query of a logout at the provider (OpenID Connect RP-Initiated Logout 1.0, section 2); null: there is none. */
export const logoutParams = (
  {
    clientId,
    endsSession,
    afterLogoutUrl,
  }: Pick<OidcSettings, 'clientId' | 'endsSession' | 'afterLogoutUrl'>,
  issuer: string,
  idToken: string,
): Readonly<Record<string, string | null>> | null => {
  if (!endsSession) return null;
  // Cognito has its own name for the address to return to, and shows an error without one.
  if (COGNITO.test(issuer))
    return afterLogoutUrl === null ? null : { client_id: clientId, logout_uri: afterLogoutUrl };
  return {
    client_id: clientId,
    id_token_hint: idToken.length > MAX_HINT_LENGTH ? null : idToken,
    post_logout_redirect_uri: afterLogoutUrl,
  };
};
