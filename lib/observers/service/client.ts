import type { Access } from '#lib/model/targets/access.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes } from '#lib/runtime/network/request-once.ts';

import { ReceiptSchema } from '../report.ts';
import type { Receipt, Report } from '../report.ts';

const TIMEOUT_MS = 4000;
const CONNECTION = { connectTimeout: TIMEOUT_MS, maxResponseSize: 64 * 1024 * 1024 };

const NO_SERVER = '--url must be the address of a Quorate of the same version';
const HINTS: Readonly<Record<number, string>> = {
  200: NO_SERVER,
  400: NO_SERVER,
  401: 'no observer has this token; create one under Settings ▸ Instances',
  403: 'the token must be an observer’s, and --url the server’s self.external_url',
  404: NO_SERVER,
  413: 'share its targets among several observers',
};

const receiptIn = (body: Uint8Array): Receipt | null => {
  try {
    return ReceiptSchema.parse(JSON.parse(Buffer.from(body).toString()));
  } catch {
    return null; // such as the login page of a proxy
  }
};

/** An observer's connection to its server. @param onRevoked the server has refused the token */
export const createClient = (base: URL, access: Access, connector: Connector, onRevoked: () => void) => {
  const url = new URL(`${base.origin}${base.pathname.replace(/\/+$/, '')}/api/observer-reports`);
  let client: ReturnType<Connector['client']> | null = null;
  const close = (): void => {
    client?.destroy().catch(() => undefined);
    client = null;
  };
  const send = async (report: Report): Promise<Receipt> => {
    client ??= connector.client(url.origin, access, CONNECTION);
    const headers = { 'content-type': 'application/json', ...(await connector.headers(access)) };
    const { status, body } = await requestBytes(client, {
      url,
      method: 'POST',
      headers,
      body: JSON.stringify(report),
    });
    const receipt = status === 200 ? receiptIn(body) : null;
    if (receipt !== null) return receipt;
    if (status === 401) onRevoked();
    throw new Error([describeResponse(status, body), HINTS[status] ?? []].flat().join(': '));
  };
  return {
    close,
    /** @throws Error with the reason */
    post: (report: Report): Promise<Receipt> =>
      new Promise((resolve, reject) => {
        const timer = setTimeout(() => {
          reject(new Error(`no answer within ${TIMEOUT_MS / 1000} s`));
          close();
        }, TIMEOUT_MS);
        void send(report)
          .then(resolve, reject)
          .finally(() => clearTimeout(timer));
      }),
  };
};
