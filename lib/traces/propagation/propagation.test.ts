import assert from 'node:assert/strict';
import { test } from 'node:test';

import fc from 'fast-check';

import { B3_DEFECTS, PARENT, passedOn, SPAN, TRACE } from '../testdata/b3-defects.ts';
import { childContext, extractContext, injectContext } from './propagation.ts';
import type { Encoding, Sampling, TraceContext } from './trace-context.ts';

const hex = (digits: number): fc.Arbitrary<string> =>
  fc
    .array(fc.constantFrom(...'0123456789abcdef'), { minLength: digits, maxLength: digits })
    .map((all) => all.join(''))
    .filter((text) => !/^0+$/.test(text));
const SAMPLINGS: readonly Sampling[] = ['defer', 'deny', 'accept', 'debug'];
const B3: readonly Encoding[] = ['b3', 'b3-multi'];

const contexts: fc.Arbitrary<TraceContext> = fc
  .record({
    ids: fc.option(
      fc
        .tuple(fc.oneof(hex(16), hex(32)), hex(16), fc.option(hex(16)))
        .map(([traceId, spanId, parentId]) => ({ traceId, spanId, parentId })),
    ),
    sampling: fc.constantFrom(...SAMPLINGS),
    operation: fc.constantFrom(null, 'get /orders'),
    encodings: fc.constantFrom(...B3).map((one) => [one]),
  })
  .map((context) => ({ ...context, traceState: '', baggage: '' }))
  .filter(({ ids, sampling }) => ids !== null || sampling !== 'defer');

test('every B3 context arrives as it was sent, in one header or several, whatever the case of their names', () =>
  fc.assert(
    fc.property(contexts, fc.boolean(), (context, isUpper) => {
      const { traceparent, ...sent } = injectContext(context);
      assert.deepEqual(extractContext(injectContext(context))?.ids, context.ids);
      const headers = Object.fromEntries(
        Object.entries(sent).map(([name, value]) => [
          isUpper ? name.toUpperCase() : name.toLowerCase(),
          value,
        ]),
      );
      assert.deepEqual(extractContext(headers), context);
      assert.equal(traceparent !== undefined, context.ids !== null && context.sampling !== 'defer');
    }),
    { numRuns: 300 },
  ));

test('nothing in the headers makes extraction fail', () => {
  const names = [
    'b3',
    'x-b3-traceid',
    'x-b3-spanid',
    'x-b3-sampled',
    'x-b3-flags',
    'traceparent',
    'tracestate',
  ];
  const values = fc.oneof(fc.string(), hex(16), hex(32), fc.constantFrom('1', '0', `${TRACE}-${SPAN}`, '-'));
  fc.assert(
    fc.property(fc.dictionary(fc.constantFrom(...names), values), (headers) => {
      const context = extractContext(headers);
      if (context !== null) assert.deepEqual(extractContext(injectContext(context))?.ids, context.ids);
    }),
    { numRuns: 300 },
  );
});

for (const [name, check] of Object.entries(B3_DEFECTS)) test(name, check);

test('the first of repeated headers counts', () =>
  assert.equal(extractContext({ 'x-b3-sampled': '1, 0' })?.sampling, 'accept'));

test('W3C’s context comes first, and its state and baggage are passed on', () => {
  const headers = {
    traceparent: `00-${TRACE}-${SPAN}-01`,
    tracestate: 'vendor=1',
    baggage: 'user=7',
    b3: `${PARENT}-${PARENT}-0`,
  };
  const context = extractContext(headers);
  assert.deepEqual(context?.ids, { traceId: TRACE, spanId: SPAN, parentId: null });
  assert.deepEqual(passedOn(headers), { ...headers, b3: `${TRACE}-${SPAN}-1` });
});

test('a call is a child of the span that serves the request, and carries its own name', () => {
  const served = extractContext({ b3: `${TRACE}-${SPAN}-1`, 'X-B3-Op': 'get /' });
  assert.equal(served?.operation, 'get /');
  assert.deepEqual(injectContext(childContext(served, PARENT, 'select')), {
    traceparent: `00-${TRACE}-${PARENT}-01`,
    b3: `${TRACE}-${PARENT}-1-${SPAN}`,
    'X-B3-Op': 'select',
  });
});

test('requests without a context have none', () => assert.equal(extractContext({ accept: '*/*' }), null));
