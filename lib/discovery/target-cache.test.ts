import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { createDiscoveries } from './discoveries.ts';
import { openTargetCache } from './target-cache.ts';

test('targets survive restarts while their sources fail, and go when these say so', async (t) => {
  const folder = mkdtempSync(`${tmpdir()}/quorate-cache-`);
  t.after(() => rmSync(folder, { recursive: true }));
  const source = await serve((_request, response) =>
    response.setHeader('content-type', 'application/json').end(readFileSync(`${folder}/targets.json`)),
  );
  t.after(source.stop);
  const loaded = loadConfig(
    `scrape_configs: [{ job_name: a, file_sd_configs: [{ files: [targets.json] }], http_sd_configs: [{ url: 'http://${source.address}/', authorization: { credentials: s3cret } }] }]`,
    `${folder}/quorate.yml`,
  );
  const entries = (loaded.ok && loaded.config.scrapes[0]?.discoveries) || assert.fail();
  const run = async (text: string): Promise<string[]> => {
    writeFileSync(`${folder}/targets.json`, text);
    const stopping = new AbortController();
    let hasAnswered = false;
    const discoveries = createDiscoveries({
      connector: createConnector(),
      cache: openTargetCache(folder),
      onChange: () => (hasAnswered = true),
      signal: stopping.signal,
    });
    await discoveries.configure(entries);
    await eventually('the server has answered', () => hasAnswered);
    stopping.abort();
    return entries.flatMap(discoveries.groupsOf).flatMap(({ targets }) => targets);
  };
  for (const text of ['[{ "targets": ["a:1"] }]', '[{', '[{'])
    assert.deepEqual(await run(text), ['a:1', 'a:1']);
  assert.doesNotMatch(readFileSync(`${folder}/discovered.json`, 'utf8'), /s3cret/);
  assert.deepEqual(await run('[]'), []);
});
