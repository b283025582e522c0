import { writeFileSync } from 'node:fs';
import path from 'node:path';

import { Agent, request } from 'undici';

import { eventually } from '../wait.ts';
import { TOKEN } from './api-server.ts';

/** An object of the API, with the status that a controller or a kubelet would give it. */
export interface ApiObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly status?: object;
}

const collectionOf = ({ apiVersion, kind, metadata: { namespace } }: ApiObject): string =>
  [
    apiVersion === 'v1' ? '/api' : '/apis',
    apiVersion,
    ...(namespace === undefined ? [] : ['namespaces', namespace]),
    `${kind.toLowerCase()}s`,
  ].join('/');

/** The administrator of an API server from `startApi`, who also plays its controllers and kubelets. */
export const administer = async (server: string) => {
  const dispatcher = new Agent({ connect: { rejectUnauthorized: false }, connections: 8 });
  const send = async (method: string, target: string, body?: object): Promise<string> => {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const response = await request(server + target, {
      method,
      dispatcher,
      headers: { authorization: `Bearer ${TOKEN}`, 'content-type': type },
      body: body === undefined ? null : JSON.stringify(body),
    });
    const text = await response.body.text();
    if (response.statusCode >= 300) throw new Error(`${method} ${target}: ${text}`);
    return text;
  };
  const pathOf = (object: ApiObject): string => `${collectionOf(object)}/${object.metadata.name}`;
  const setStatus = (object: ApiObject): Promise<string> =>
    send('PATCH', `${pathOf(object)}/status`, { status: object.status });
  await eventually('the API server is ready', () => send('GET', '/readyz'));
  return {
    send,
    setStatus,
    create: async (...objects: readonly ApiObject[]): Promise<void> => {
      for (const object of objects) {
        await send('POST', collectionOf(object), {
          ...object,
          metadata: { ...object.metadata, uid: undefined },
        });
        if (object.kind === 'Pod') await setStatus(object);
      }
    },
    remove: (object: ApiObject): Promise<string> => send('DELETE', `${pathOf(object)}?gracePeriodSeconds=0`),
    /** How many requests it has answered. @param verb such as `LIST` */
    count: async (verb: string, resource: string): Promise<number> =>
      (await send('GET', '/metrics'))
        .split('\n')
        .filter((line) => line.startsWith('apiserver_request_total{'))
        .filter((line) => line.includes(`resource="${resource}"`) && line.includes(`verb="${verb}"`))
        .reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0),
    /** Writes a kubeconfig for the administrator. @returns its path */
    kubeconfig: (folder: string): string => {
      const file = path.join(folder, 'kubeconfig');
      const content = {
        clusters: [{ name: 'test', cluster: { server, 'insecure-skip-tls-verify': true } }],
        users: [{ name: 'admin', user: { token: TOKEN } }],
        contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
        'current-context': 'test',
      };
      writeFileSync(file, JSON.stringify(content), { mode: 0o600 });
      return file;
    },
  };
};
