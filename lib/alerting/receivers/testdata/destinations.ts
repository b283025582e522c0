import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';

import { SMTPServer } from 'smtp-server';
import type { SMTPServerOptions } from 'smtp-server';

interface Request {
  /** Method and path. */
  readonly line: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** What the proxy got in `X-Pass`; null: the request came directly. */
  readonly proxy: string | null;
  readonly hasCertificate: boolean;
}

interface Mail {
  readonly hello: string;
  readonly login: string;
  readonly from: string;
  readonly to: readonly string[];
  readonly data: string;
}

/** Has what Slack, Telegram and a token server respond. */
const ANSWER = JSON.stringify({
  ok: true, success: true,
  result: { message_id: 1, chat: { id: 1 } },
  access_token: 'issued',
  token_type: 'Bearer',
});

const CERTIFICATE = [
  'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -days 2',
  '-subj /CN=test -addext subjectAltName=IP:127.0.0.1,DNS:localhost',
].join(' ');

/**
 * Starts mail servers, an HTTP and an HTTPS server and a proxy on loopback, with one self-signed certificate.
 * `/moved/STATUS?to=URL` redirects. The proxy leads only to these servers.
 */
export const startDestinations = async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-destinations-'));
  execFileSync('openssl', CERTIFICATE.split(' '), { cwd: folder, stdio: 'ignore' });
  const [key, cert] = ['key.pem', 'cert.pem'].map((name) => readFileSync(path.join(folder, name), 'utf8'));
  const requests: Request[] = [];
  const mails: Mail[] = [];
  const closers: (() => void)[] = [() => rmSync(folder, { recursive: true })];
  /** By the port that they come from. */
  const tunnels = new Map<number | undefined, string>();

  const listen = async (server: Server): Promise<number> => {
    server.on('connection', (socket: Socket) => closers.push(() => socket.destroy()));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    closers.push(() => server.close());
    return (server.address() as AddressInfo).port;
  };
  const respond = (request: IncomingMessage, response: ServerResponse): void =>
    void text(request).then((body) => {
      const { method, url = '', headers, socket } = request;
      const { pathname, search, searchParams } = new URL(url, 'http://127.0.0.1');
      if (pathname.startsWith('/moved/'))
        return response.writeHead(Number(pathname.slice(-3)), { location: searchParams.get('to') ?? '' }).end();
      const proxy = url.startsWith('http:') ? '' : (tunnels.get(socket.remotePort) ?? null);
      const hasCertificate = socket instanceof TLSSocket && socket.authorized;
      requests.push({ line: `${method} ${pathname}${search}`, headers, body, proxy, hasCertificate });
      return response.writeHead(200, { 'content-type': 'application/json' }).end(ANSWER);
    });
  const https = await listen(createTlsServer({ key, cert, ca: cert, requestCert: true, rejectUnauthorized: false }, respond));
  const proxy = createServer(respond).on('connect', ({ headers }, client) => {
    const server = connect(https, '127.0.0.1', () => {
      const port = server.localPort;
      tunnels.set(port, String(headers['x-pass'] ?? ''));
      server.once('close', () => tunnels.delete(port));
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      client.pipe(server).pipe(client);
    });
    server.on('error', () => client.destroy());
    client.on('error', () => server.destroy());
  });
  /** @returns its address */
  const mailServer = async (options: SMTPServerOptions): Promise<string> => {
    const server = new SMTPServer({
      key,
      cert,
      authOptional: true,
      allowInsecureAuth: true,
      disableReverseLookup: true,
      onAuth: (auth, _session, done) => {
        const identity = 'authzid' in auth ? auth.authzid : '';
        const proof = auth.password ?? auth.validatePassword('hush');
        done(null, { user: [auth.method, identity, auth.username, proof].join(' ') });
      },
      onData: (stream, { envelope: { mailFrom, rcptTo }, hostNameAppearsAs: hello, user }, done) =>
        void text(stream).then((data) => {
          const from = mailFrom === false ? '' : mailFrom.address;
          mails.push({ hello, login: String(user ?? ''), from, to: rcptTo.map(({ address }) => address), data });
          done();
        }),
      ...options,
    });
    server.on('error', () => undefined); // clients that refuse the certificate
    return `127.0.0.1:${await listen(server.server)}`;
  };
  return {
    folder,
    requests,
    mails,
    mailServer,
    http: `http://127.0.0.1:${await listen(createServer(respond))}`,
    https: `https://127.0.0.1:${https}`,
    proxy: `http://127.0.0.1:${await listen(proxy)}`,
    stop: (): void => closers.forEach((close) => close()),
  };
};
