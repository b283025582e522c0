import assert from 'node:assert/strict';

import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import type { VersionNegotiationMode } from '@modelcontextprotocol/client';
import { z } from 'zod';

import { MAX_BYTES } from '../answer.ts';

const AnswerSchema = z.strictObject({
  isCut: z.boolean(),
  notes: z.array(z.string()),
  untrustedData: z.record(z.string(), z.unknown()),
});

export interface Assistant {
  readonly client: Client;
  /** The text of a result, also if it is an error. */
  call(name: string, args?: Record<string, unknown>): Promise<{ text: string; isError: boolean }>;
  /** The text of a result that must be no error. */
  ask(name: string, args?: Record<string, unknown>): Promise<string>;
  /** The text of a result that must be an error. */
  fail(name: string, args?: Record<string, unknown>): Promise<string>;
}

/** Connects the SDK's client. @param mode `legacy`: by the handshake of the revisions of 2025 */
export const connect = async (
  root: string,
  token: string | null,
  mode: VersionNegotiationMode = { pin: '2026-07-28' },
): Promise<Assistant> => {
  const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode } });
  const headers: Record<string, string> = token === null ? {} : { authorization: `Bearer ${token}` };
  await client.connect(new StreamableHTTPClientTransport(new URL(`${root}/mcp`), { requestInit: { headers } }));
  const call: Assistant['call'] = async (name, args = {}) => {
    const { content, isError = false } = await client.callTool({ name, arguments: args });
    const [first, other] = content;
    assert.ok(first?.type === 'text' && other === undefined);
    assert.ok(Buffer.byteLength(first.text) <= MAX_BYTES);
    return { text: first.text, isError };
  };
  return {
    client,
    call,
    ask: async (name, args) => {
      const { text, isError } = await call(name, args);
      assert.ok(!isError, `${name}: ${text}`);
      AnswerSchema.parse(JSON.parse(text));
      return text;
    },
    fail: async (name, args) => {
      const { text, isError } = await call(name, args);
      assert.ok(isError, `${name}: ${text}`);
      return text;
    },
  };
};
