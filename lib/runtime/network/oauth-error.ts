import {
  AuthorizationResponseError,
  OperationProcessingError,
  ResponseBodyError,
  WWWAuthenticateChallengeError,
} from 'oauth4webapi';
import { z } from 'zod';

/** RFC 6749, section 5.2. */
const oauthError = z.object({ error: z.string(), error_description: z.string().optional() });
export type OAuthError = z.output<typeof oauthError>;

/** The response that the OAuth library has rejected; null: it failed for another reason. */
export const rejectedResponse = (cause: unknown): Response | null => {
  if (cause instanceof ResponseBodyError || cause instanceof WWWAuthenticateChallengeError)
    return cause.response;
  return cause instanceof OperationProcessingError && cause.cause instanceof Response ? cause.cause : null;
};

/** The error that a server sent in a redirect, in a body or in `WWW-Authenticate`; null: it sent none. */
export const oauthErrorOf = async (cause: unknown): Promise<OAuthError | null> => {
  if (cause instanceof AuthorizationResponseError || cause instanceof ResponseBodyError)
    return oauthError.safeParse(cause).data ?? null;
  const response = rejectedResponse(cause);
  const body: unknown = response?.bodyUsed === false ? await response.json().catch(() => null) : null;
  const challenge = cause instanceof WWWAuthenticateChallengeError ? cause.cause[0]?.parameters : null;
  return oauthError.safeParse(body).data ?? oauthError.safeParse(challenge).data ?? null;
};
