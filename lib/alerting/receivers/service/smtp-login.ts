import { createHmac } from 'node:crypto';

import type { MailRequest } from '../receiver-type.ts';

interface Dialog {
  sendCommand(command: string): Promise<{ readonly status: number; readonly text: string }>;
}

const AUTHENTICATED = 235;

const base64 = (text: string): string => Buffer.from(text).toString('base64');

const finish = async (dialog: Dialog, command: string): Promise<void> => {
  if ((await dialog.sendCommand(command)).status !== AUTHENTICATED) throw new Error('Invalid login');
};

/** Nodemailer's options for a login. Its own mechanisms have no identity (RFC 4616) and no separate secret (RFC 2195). */
export const loginOptions = ({ name, password, secret, identity }: NonNullable<MailRequest['user']>) => ({
  auth: {
    user: name,
    pass: password || secret,
    ...(password === '' && secret !== '' ? { method: 'CRAM-MD5' } : {}),
  },
  customAuth: {
    PLAIN: (dialog: Dialog) =>
      finish(dialog, `AUTH PLAIN ${base64([identity, name, password].join('\u0000'))}`),
    'CRAM-MD5': async (dialog: Dialog) => {
      const { text: challenge } = await dialog.sendCommand('AUTH CRAM-MD5');
      const digest = createHmac('md5', secret || password)
        .update(challenge, 'base64')
        .digest('hex');
      await finish(dialog, base64(`${name} ${digest}`));
    },
  },
});
