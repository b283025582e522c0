import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto';

export const FLAGS = { userPresent: 0x01, userVerified: 0x04, hasKey: 0x40 };

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();
const base64url = (data: string | Buffer): string => Buffer.from(data).toString('base64url');
/** A byte string or text in CBOR (RFC 8949), up to 255 bytes. */
const cbor = (data: Buffer | string): Buffer => {
  const type = typeof data === 'string' ? 0x60 : 0x40;
  const length = Buffer.byteLength(data);
  const head = length < 24 ? [type + length] : [type + 24, length];
  return Buffer.concat([Buffer.from(head), Buffer.from(data)]);
};

/** An authenticator with one P-256 key (Web Authentication Level 3, sections 6.1 and 6.5). */
export const createAuthenticator = (origin: string) => {
  const id = randomBytes(16);
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const { x = '', y = '' } = publicKey.export({ format: 'jwk' });
  let counter = 0;
  const data = (flags: number, key: Buffer = Buffer.alloc(0)): Buffer => {
    const count = Buffer.alloc(4);
    count.writeUInt32BE((counter += 1));
    return Buffer.concat([sha256(new URL(origin).hostname), Buffer.from([flags]), count, key]);
  };
  const clientData = (type: string, challenge: string): Buffer =>
    Buffer.from(JSON.stringify({ type: `webauthn.${type}`, challenge, origin, crossOrigin: false }));
  const common = {
    id: base64url(id),
    rawId: base64url(id),
    type: 'public-key',
    clientExtensionResults: {},
  } as const;
  return {
    create: (challenge: string) => {
      const coseKey = Buffer.concat([
        Buffer.from([0xa5, 0x01, 0x02, 0x03, 0x26, 0x20, 0x01, 0x21]), // a P-256 key for ES256, followed by its x
        cbor(Buffer.from(x, 'base64url')),
        Buffer.from([0x22]),
        cbor(Buffer.from(y, 'base64url')),
      ]);
      const key = Buffer.concat([Buffer.alloc(16), Buffer.from([0, id.length]), id, coseKey]);
      const attestation = Buffer.concat([
        Buffer.from([0xa3]),
        cbor('fmt'),
        cbor('none'),
        cbor('attStmt'),
        Buffer.from([0xa0]),
        cbor('authData'),
        cbor(data(FLAGS.userPresent | FLAGS.userVerified | FLAGS.hasKey, key)),
      ]);
      return {
        ...common,
        response: {
          clientDataJSON: base64url(clientData('create', challenge)),
          attestationObject: base64url(attestation),
        },
      };
    },
    get: (challenge: string, flags = FLAGS.userPresent | FLAGS.userVerified) => {
      const [authenticatorData, client] = [data(flags), clientData('get', challenge)];
      const signature = sign('sha256', Buffer.concat([authenticatorData, sha256(client)]), privateKey);
      return {
        ...common,
        response: {
          clientDataJSON: base64url(client),
          authenticatorData: base64url(authenticatorData),
          signature: base64url(signature),
        },
      };
    },
  };
};
