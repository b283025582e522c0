import assert from 'node:assert/strict';
import { test } from 'node:test';

import english from '#lib/messages/en.json' with { type: 'json' };
import { HOLDERS, RESOURCES } from '#lib/model/risks/limit.ts';

test('each resource and each holder has a name and a next step', () => {
  const codes = [
    ...Object.keys(RESOURCES).flatMap((id) => [`resource.${id}`, `next.limit.${id}`]),
    ...HOLDERS.flatMap((id) => [`holder.${id}`, `next.holder.${id}`]),
  ];
  assert.deepEqual(
    codes.filter((code) => !Object.hasOwn(english, code)),
    [],
  );
});
