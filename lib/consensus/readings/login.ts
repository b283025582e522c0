import type { Access } from '#lib/model/targets/access.ts';

/** How a text protocol takes credentials. `{username}` and `{password}` stand for quoted texts. */
export interface Login {
  readonly user: string;
  /** Without a user name. */
  readonly password: string;
}

/** In quotes, with everything that could end them as `\xHH`. */
const quoted = (text: string): string =>
  `"${[...Buffer.from(text)]
    .map((byte) =>
      /[\w!#$%&()*+,./:;<=>?@[\]^{|}~-]/.test(String.fromCharCode(byte)) && byte < 0x80
        ? String.fromCharCode(byte)
        : `\\x${byte.toString(16).padStart(2, '0')}`,
    )
    .join('')}"`;

/** The user and the password in an `Authorization` header. A token is a password without a user. */
export const credentialsOf = (authorization: string): { username: string; password: string } => {
  const [type = '', credentials = ''] = authorization.split(' ');
  const isBasic = type.toLowerCase() === 'basic';
  const text = isBasic ? Buffer.from(credentials, 'base64').toString() : `:${credentials}`;
  const colon = text.indexOf(':');
  return { username: text.slice(0, colon), password: text.slice(colon + 1) };
};

/** The text that logs in with the configured credentials: a user and a password, or a token as the password. */
export const loginText = (login: Login | undefined, { authorization }: Access): string => {
  if (login === undefined || authorization === null) return '';
  const { username, password } = credentialsOf(authorization);
  return (username === '' ? login.password : login.user)
    .replace('{username}', () => quoted(username))
    .replace('{password}', () => quoted(password));
};
