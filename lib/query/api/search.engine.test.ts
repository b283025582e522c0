import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';

import { z } from 'zod';

import { send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import type { Quorate } from '#lib/engine/testdata/quorate.ts';

/** What Prometheus 3.16 responds to searches among these series. Each has one sample at `AT`. */
const { series, responses } = z
  .object({
    series: z.array(z.record(z.string(), z.string())),
    responses: z.array(z.tuple([z.string(), z.number(), z.array(z.unknown())])),
  })
  .parse(JSON.parse(readFileSync(path.join(import.meta.dirname, 'testdata/search.json'), 'utf8')));
const AT = Math.floor(Date.now() / 1000) - 600;

let quorate: Quorate;
before(async () => {
  const values = series.map((labels, value) => ({ labels, value }));
  quorate = await startQuorate({ history: { events: [], samples: [{ at: AT * 1000, values, stale: [] }] } });
});
after(() => quorate.stop());

test('searches find the same as in Prometheus, in the same order and with the same scores', async () => {
  assert.ok(responses.length > 30);
  for (const [line, status, lines] of responses) {
    const range = line.includes('start=')
      ? ''
      : `${line.includes('?') ? '&' : '?'}start=${AT - 60}&end=${AT + 60}`;
    const response = await send(`GET /api/v1/search/${line}${range}`);
    const text = await response.text();
    assert.deepEqual(
      [
        response.status,
        text
          .trim()
          .split('\n')
          .map((each): unknown => JSON.parse(each)),
      ],
      [status, lines],
      line,
    );
  }
});
