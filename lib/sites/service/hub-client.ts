import { within } from '#lib/http/prompt.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes } from '#lib/runtime/network/request-once.ts';

import type { HubConfig } from '../config/keys.ts';
import { ReceiptSchema } from '../report.ts';
import type { Receipt, Report } from '../report.ts';

/** A hub keeps an idle connection for 5 s. With the default margin of 2 s, each report would need a TLS handshake. */
const CONNECTION = { keepAliveTimeout: 10_000, keepAliveTimeoutThreshold: 500, maxResponseSize: 1024 * 1024 };

const NO_HUB = 'hub.url must be the address of a Quorate that takes reports';
const HINTS: Readonly<Record<number, string>> = {
  200: NO_HUB,
  401: 'no site has this token; create one on the hub under Settings ▸ Instances',
  403: 'the token must be a site’s, and hub.url the hub’s self.external_url',
  404: NO_HUB,
  405: NO_HUB,
};

const receiptIn = (body: Uint8Array): Receipt | null => {
  try {
    return ReceiptSchema.parse(JSON.parse(Buffer.from(body).toString()));
  } catch {
    return null; // such as the login page of a proxy
  }
};

/** One connection to a hub. */
export const createHubClient = ({ url: base, access, timeoutMs }: HubConfig, connector: Connector) => {
  const url = new URL(base);
  url.pathname = `${url.pathname.replace(/\/+$/, '')}/api/site-reports`;
  let client: ReturnType<Connector['client']> | null = null;
  const close = (): void => {
    client?.destroy().catch(() => undefined);
    client = null;
  };
  const post = async (report: Report): Promise<Receipt> => {
    client ??= connector.client(url.origin, access, { ...CONNECTION, connectTimeout: timeoutMs });
    const { status, body } = await requestBytes(client, {
      url,
      method: 'POST',
      headers: { 'content-type': 'application/json', ...(await connector.headers(access)) },
      body: JSON.stringify(report),
    });
    const receipt = status === 200 ? receiptIn(body) : null;
    if (receipt !== null) return receipt;
    throw new Error([describeResponse(status, body), HINTS[status] ?? []].flat().join(': '));
  };
  return {
    close,
    /** @throws Error with the reason, which never quotes the response */
    send: (report: Report): Promise<Receipt> =>
      within(timeoutMs, post(report), () => {
        close(); // TCP would wait for minutes before it notices that the link is back
        throw new Error(`no answer within ${formatDuration(timeoutMs)}`);
      }),
  };
};
