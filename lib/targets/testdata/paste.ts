import assert from 'node:assert/strict';

import { parseTargetUrl } from '#lib/model/targets/target-url.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import type { AddressReport } from '../address-report.ts';
import { accessOf } from '../credentials.ts';
import type { Credentials } from '../credentials.ts';
import { probeAddress } from '../probe-address.ts';
import { probeUrl } from '../probe-url.ts';

const connector = createConnector();

/** Probes a text as the dialog would have it done. */
export const paste = (text: string, credentials: Credentials = {}): Promise<AddressReport> => {
  const parsed = parseTargetUrl(text);
  assert.ok(parsed.ok);
  return probeUrl(
    (url, given) => probeAddress(url, connector, () => performance.now(), accessOf(given)),
    parsed.url,
    { ...parsed.login, ...credentials },
  );
};

/** The best way to monitor it; or which system was recognized, what it lacks, and why. */
export const outcomeOf = ({ found, recognized, missing, error }: AddressReport): string =>
  error === null
    ? String(found[0]?.kind)
    : `${recognized ?? 'unknown'}, ${missing?.what ?? 'nothing'} missing: ${error}`;
