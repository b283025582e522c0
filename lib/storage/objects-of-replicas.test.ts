import assert from 'node:assert/strict';
import { test } from 'node:test';

import { z } from 'zod';

import { Objects } from './objects.ts';
import type { ObjectEdit, ObjectRow } from './state/object-store.ts';

/** Its first letter is the id of a token. */
const rows = (...tokens: string[]): ObjectRow[] =>
  tokens.map((token) => ({ kind: 'token', id: token.charAt(0), value: JSON.stringify(token) }));

const open = (...stored: string[]) => {
  const written: string[] = [];
  const objects = new Objects(
    '',
    rows(...stored),
    async (edits: readonly ObjectEdit[]) =>
      void written.push(...edits.map(({ id, value }) => `${id}=${value}`)),
  );
  return {
    objects,
    written,
    tokens: objects.collection({ name: 'token', schema: z.string(), idOf: (token) => token.charAt(0) }),
  };
};

test('a reload follows the store and keeps new objects, but a use doesn’t bring back what was revoked', () => {
  const { objects, tokens } = open('a', 'b');
  objects.changeNow(() => tokens.put('a used', 'c ours', 'd new'), { isLazy: true });
  assert.equal(objects.reload(rows('b edited', 'c theirs')), true);
  assert.deepEqual(tokens.all(), ['b edited', 'c theirs', 'd new']);
  assert.equal(objects.reload(rows('b edited', 'c theirs')), false);
});

test('what a failover has lost is stored again, removals included', async () => {
  const { objects, tokens, written } = open('a', 'b');
  await objects.change(() => tokens.replace(['b', 'c']));
  written.length = 0;
  objects.rewrite(rows('a', 'b'));
  await objects.flush();
  assert.deepEqual(written, ['a=null', 'c="c"']);
});

test('a kind can’t grow beyond its limit, but one that is beyond it opens and can shrink', async () => {
  const mib = (id: string, size: number) => id.repeat(size * 2 ** 20);
  const { objects, tokens } = open(mib('a', 34));
  await assert.rejects(
    objects.change(() => tokens.put('b')),
    { code: 'too-large', message: /32 MiB/ },
  );
  await objects.change(() => tokens.put(mib('a', 33)));
  await objects.change(() => tokens.put(mib('a', 31), 'b'));
  assert.equal(tokens.all().length, 2);
});
