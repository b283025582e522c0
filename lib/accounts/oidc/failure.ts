import { JWT_TIMESTAMP_CHECK, OperationProcessingError } from 'oauth4webapi';
import { z } from 'zod';

import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { oauthErrorOf, rejectedResponse } from '#lib/runtime/network/oauth-error.ts';
import type { OAuthError } from '#lib/runtime/network/oauth-error.ts';

const MAX_QUOTED = 400;
const UNTRUSTED = /^(?:UNABLE_TO_(?:VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT\w*)|\w*SELF_SIGNED_CERT\w*)$/;

/** What the library attaches to a check that failed. Its other fields may have tokens. */
const comparison = z.object({
  expected: z.string(),
  claim: z.string().optional(),
  attribute: z.string().optional(),
  claims: z.record(z.string(), z.unknown()).optional(),
  body: z.record(z.string(), z.unknown()).optional(),
});
const times = z.object({ now: z.number(), claims: z.object({ iat: z.number() }) });

/** The provider's text can't start a line of the log. */
const quoted = (text: unknown): string => JSON.stringify(String(text).slice(0, MAX_QUOTED));

const errorText = ({ error, error_description: description }: OAuthError): string => {
  const remedy = error.endsWith('_client')
    ? '; check client_id, client_secret and token_endpoint_auth_method'
    : '';
  return quoted(description === undefined ? error : `${error}: ${description}`) + remedy;
};

const checkText = ({ code, cause, message }: OperationProcessingError): string => {
  const clocks = code === JWT_TIMESTAMP_CHECK ? times.safeParse(cause).data : undefined;
  if (clocks !== undefined) {
    const aheadS = clocks.now - clocks.claims.iat;
    return `the ID token isn’t valid now: Quorate’s clock is ${Math.abs(aheadS)} s ${aheadS > 0 ? 'ahead of' : 'behind'} the provider’s`;
  }
  const { data } = comparison.safeParse(cause);
  if (data === undefined) return message;
  const name = data.claim ?? data.attribute ?? '';
  const found = (data.claims ?? data.body)?.[name];
  const remedy = String(found).includes('{tenantid}')
    ? 'put the ID of your tenant into auth.oidc.issuer'
    : 'correct auth.oidc.issuer, or the address that the provider has for itself';
  return `its ${name} is ${quoted(found)} instead of ${quoted(data.expected)}${name === 'issuer' ? `; ${remedy}` : ''}`;
};

/** Why a request to a provider, or the check of its answer, has failed. The library's own messages lack the details. */
export const reasonOf = async (cause: unknown): Promise<string> => {
  const [response, said] = [rejectedResponse(cause), await oauthErrorOf(cause)];
  if (said !== null) return `it answered ${response === null ? '' : `${response.status} `}${errorText(said)}`;
  if (response !== null)
    return `it answered ${response.status} with ${quoted(response.headers.get('www-authenticate') ?? response.headers.get('content-type') ?? '')}`;
  if (cause instanceof OperationProcessingError) return checkText(cause);
  if (cause instanceof Error && cause.name === 'TimeoutError') return 'no answer in time';
  return UNTRUSTED.test(String(codeOf(cause)))
    ? 'its certificate isn’t trusted; name its authority in auth.oidc.tls_config.ca_file'
    : messageOf(cause);
};
