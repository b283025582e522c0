import assert from 'node:assert/strict';
import { test } from 'node:test';

import { z } from 'zod';

import { Problem } from './problem.ts';
import { bodyOf, langOf, versionOf } from './request.ts';

const requestWith = (headers: Readonly<Record<string, string>>, query = '', body?: string): Request =>
  new Request(`http://127.0.0.1/api/x${query}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers,
    ...(body === undefined ? {} : { body }),
  });

test('the language is that of the address, or the one that the browser prefers (RFC 9110, "Accept-Language")', () => {
  for (const [accepted, query, lang] of [
    ['zh-CN,zh;q=0.9,en;q=0.8', '', 'zh'],
    ['en-US,en;q=0.9', '', 'en'],
    ['de-DE,de;q=0.9,zh-TW;q=0.8,en;q=0.7', '', 'zh'],
    ['en;q=0.5, zh', '', 'zh'],
    ['zh;q=0, en', '', 'en'],
    ['fr', '', 'en'],
    ['*', '', 'en'],
    ['', '', 'en'],
    ['en', '?lang=zh', 'zh'],
    ['zh', '?lang=en', 'en'],
    ['zh', '?lang=xx', 'en'],
  ] as const)
    assert.equal(
      langOf(requestWith(accepted === '' ? {} : { 'accept-language': accepted }, query)),
      lang,
      `${accepted} ${query}`,
    );
});

test('a change names the version that it is based on, or says that any will do', () => {
  for (const [header, version] of [
    ['"3"', 3],
    ['3', 3],
    ['W/"12"', 12],
    [' "0" ', 0],
    ['*', null],
  ] as const)
    assert.equal(versionOf(requestWith({ 'if-match': header })), version, header);
  for (const header of ['"a"', '-1', '"1", "2"', '1.5', '""'])
    assert.throws(() => versionOf(requestWith({ 'if-match': header })), { code: 'bad-request' }, header);
  assert.throws(() => versionOf(requestWith({})), { code: 'version-missing' });
});

const schema = z.object({ name: z.string(), tags: z.array(z.string()).default([]) });

test('an invalid body is refused with the field that is wrong', async () => {
  const problemOf = (text: string): Promise<Problem> =>
    bodyOf(requestWith({}, '', text), schema).then(
      () => assert.fail(text),
      (cause: unknown) => (cause instanceof Problem ? cause : assert.fail(String(cause))),
    );
  for (const [text, field, message] of [
    ['{"name":1}', 'name', /^name: /],
    ['{"name":"a","tags":["b",2]}', 'tags.1', /^tags\.1: /],
    ['[]', '', /^body: /],
    ['', 'name', /^name: /],
    ['{"name":', undefined, /^the body is not JSON: /],
  ] as const) {
    const problem = await problemOf(text);
    assert.deepEqual([problem.code, problem.field], ['bad-request', field], text);
    assert.match(problem.message, message);
  }
});

test('a body of more than 4 MiB is refused before all of it has arrived', async () => {
  let sent = 0;
  const endless = new ReadableStream({
    pull: (controller) => {
      sent += 1;
      controller.enqueue(new Uint8Array(64 * 1024).fill(32));
    },
  });
  const request = new Request('http://127.0.0.1/api/x', {
    method: 'POST',
    ...{ body: endless, duplex: 'half' }, // the types lack `duplex`, which a stream needs
  });
  await assert.rejects(bodyOf(request, schema), { code: 'too-large' });
  assert.ok(sent < 80, `${sent} parts were read`);
});

test('a body may be a file with a byte order mark, and one in UTF-16 gets an error that says what to do', async () => {
  const read = (encoding: BufferEncoding): Promise<unknown> => {
    const body = Buffer.from('\uFEFF{"name":"订单"}', encoding);
    return bodyOf(new Request('http://127.0.0.1/', { method: 'POST', body }), z.unknown());
  };
  assert.deepEqual(await read('utf8'), { name: '订单' });
  await assert.rejects(read('utf16le'), /the body is in UTF-16; save it as UTF-8/);
});
