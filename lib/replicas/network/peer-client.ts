import { X509Certificate } from 'node:crypto';
import { Agent, request } from 'node:http';
import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

/** Where another replica is. */
export interface PeerAddress {
  readonly url: string;
  /** The fingerprint of its certificate, as it has written it to the database; null: it has no TLS. */
  readonly certificate: string | null;
}

/** The certificate of our own port and its key, in PEM format. */
export interface OwnTls {
  readonly cert: string;
  readonly key: string;
}

/** Has the proof that a request comes from a replica. */
export const PEER_HEADER = 'x-quorate-replica';
/** Below it, replicas talk to each other. */
export const PEER_PATH = '/-/replica/';

const CONNECT_MS: Ms = 3000;
/** Less than the server keeps an idle connection. */
const IDLE_MS: Ms = 3000;

export const fingerprintOf = (tls: OwnTls | null): string | null =>
  tls && new X509Certificate(tls.cert).fingerprint256;

/** Certificates seldom have the address of a single replica, so a known fingerprint replaces the usual checks. */
const accessTo = ({ certificate }: PeerAddress, own: OwnTls | null): Access => ({
  ...OPEN_ACCESS,
  tls: {
    ca: null,
    cert: own?.cert ?? null,
    key: own?.key ?? null,
    serverName: null,
    insecure: certificate !== null,
    minVersion: null,
    maxVersion: null,
  },
});

/** Requests to other replicas. @param proofFor the value of `PEER_HEADER` for an address */
export const createPeerClient = (
  connector: Connector,
  ownTls: () => OwnTls | null,
  proofFor: (url: string) => string,
) => {
  const agents = new Map<string, Agent>();
  const newAgent = (to: PeerAddress): Agent => {
    const { protocol, hostname, port } = new URL(to.url);
    const isTls = protocol === 'https:';
    const agent = new Agent({ keepAlive: true, timeout: IDLE_MS });
    agent.createConnection = (_options, done) => {
      const socket = connector.tcp(
        hostname,
        Number(port || (isTls ? 443 : 80)),
        isTls ? accessTo(to, ownTls()) : undefined,
      );
      const timer = setTimeout(() => socket.destroy(new Error('no connection in time')), CONNECT_MS).unref();
      const fail = (cause: Error): void => done?.(cause, socket);
      socket.once('error', fail).once(isTls ? 'secureConnect' : 'connect', () => {
        clearTimeout(timer);
        const isOther =
          socket instanceof TLSSocket &&
          to.certificate !== null &&
          socket.getPeerCertificate().fingerprint256 !== to.certificate;
        if (isOther) socket.destroy(new Error('it has another certificate than the replica'));
        else done?.(null, socket.off('error', fail).setNoDelay());
      });
      return undefined;
    };
    return agent;
  };

  const open = (to: PeerAddress, options: RequestOptions): ClientRequest => {
    const key = `${to.url} ${to.certificate}`;
    const agent = agents.get(key) ?? newAgent(to);
    agents.set(key, agent);
    return request({
      ...options,
      agent,
      headers: { host: new URL(to.url).host, ...options.headers, [PEER_HEADER]: proofFor(to.url) },
    });
  };
  return {
    open,
    /** Posts JSON below `PEER_PATH`, and returns that of the response. @throws Error that says what failed */
    call: async (to: PeerAddress, name: string, body: unknown, timeoutMs: Ms): Promise<unknown> => {
      const signal = AbortSignal.timeout(timeoutMs);
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        signal.addEventListener('abort', () => reject(new Error(`no answer within ${timeoutMs / 1000} s`)));
        open(to, { method: 'POST', path: PEER_PATH + name, signal })
          .on('response', resolve)
          .on('error', reject)
          .end(JSON.stringify(body));
      });
      const text = (await buffer(response)).toString();
      if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
      return JSON.parse(text);
    },
  };
};

export type PeerClient = ReturnType<typeof createPeerClient>;
