import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { engine } from '#lib/engine/testdata/engine.ts';
import { openObjects } from '#lib/storage/objects.ts';

import { openEmbeds } from '../embeds.ts';
import { embedPageStatus } from './access.ts';
import { embedContent } from './token.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'embed-token-'));
after(() => rmSync(folder, { recursive: true }));
const embeds = openEmbeds(await openObjects(folder), () => 0);

const OPTIONS = 'cluster=kv&query=up&range=6h';
const { token } = await embeds.create(embedContent('chart', new URLSearchParams(OPTIONS)));
const statusOf = (address: string) =>
  embedPageStatus({ ...engine, embeds }, new URL(address, 'http://127.0.0.1:9400'), new Headers());
const PAGE = `/embed/chart?${OPTIONS}&token=${token}`;

test('accepts a different look and parameter order', () => {
  for (const address of [
    PAGE,
    `${PAGE}&theme=dark&lang=zh&refresh=1m`,
    `${PAGE}&node=&at=`,
    `/embed/chart?token=${token}&range=6h&query=up&cluster=kv`,
  ])
    assert.equal(statusOf(address), 200, address);
});

test('rejects an embed with different content, or without a token while accounts are on', () => {
  for (const address of [
    PAGE.replace('chart', 'alerts'),
    PAGE.replace('cluster=kv', 'cluster=px'),
    PAGE.replace('query=up', 'query=ALERTS'),
    PAGE.replace('query=up', 'query=ALERTS&query=up'),
    PAGE.replace('range=6h', 'range=31d'),
    PAGE.replace('range=6h&', ''),
    `${PAGE}&node=kv-1`,
    `${PAGE}&at=2026-01-31T12:00:00Z`,
    `/embed/chart?${OPTIONS}`,
    '/embed/chart',
  ])
    assert.equal(statusOf(address), 403, address);
});

test('requires no token for other pages', () => {
  for (const address of ['/', '/embed', '/embeds/chart', '/api/status']) assert.equal(statusOf(address), 200);
});
