import { z } from 'zod';

import type { AccessReader, Path } from '#lib/config/access.ts';
import { hasPassword, SASL_MECHANISMS } from '#lib/model/targets/access.ts';
import type { Access, SaslMechanism } from '#lib/model/targets/access.ts';

import { checkSetting } from './own-settings.ts';

export const saslMechanismKey = z.enum(SASL_MECHANISMS).optional();

/** Adds the mechanism to the access of a cluster or its write check. Reports to `reader` what couldn't act. */
export const withSaslMechanism = (
  access: Access,
  mechanism: SaslMechanism | undefined,
  system: string,
  at: Path,
  reader: AccessReader,
): Access => {
  if (mechanism === undefined) return access;
  const place = [...at, 'sasl_mechanism'];
  const takesToken = mechanism === 'OAUTHBEARER';
  const lacksLogin = access.authorization === null || hasPassword(access) === takesToken;
  if (checkSetting('sasl_mechanism', system, place, reader) && lacksLogin)
    reader.report(
      place,
      `sasl_mechanism ${mechanism} needs ${takesToken ? 'a token in authorization' : 'basic_auth'}; give that, or remove it`,
    );
  return { ...access, saslMechanism: mechanism };
};
