import assert from 'node:assert/strict';

import { extractContext, injectContext } from '../propagation/propagation.ts';

export const TRACE = '80f198ee56343ba864fe8b2a57d3eff7';
export const SPAN = 'e457b5a2e4d86bd1';
export const PARENT = '05e3ac9a4f6e3b90';
const IDS = { 'X-B3-TraceId': TRACE, 'X-B3-SpanId': SPAN };

/** What a service sends on if it gets these headers. */
export const passedOn = (headers: Readonly<Record<string, string>>): Record<string, string> => {
  const context = extractContext(headers);
  return context === null ? {} : injectContext(context);
};

/** The seven things that OpenTelemetry's B3 propagator for JavaScript (2.12) gets wrong. Each throws if we do, too. */
export const B3_DEFECTS: Readonly<Record<string, () => void>> = {
  'an undecided trace stays undecided: nothing downstream is kept from recording it': () => {
    assert.deepEqual(passedOn({ b3: `${TRACE}-${SPAN}` }), { b3: `${TRACE}-${SPAN}` });
    assert.deepEqual(passedOn(IDS), IDS);
  },
  'a decision without ids is kept': () => {
    assert.deepEqual(passedOn({ b3: '0' }), { b3: '0' });
    assert.deepEqual(passedOn({ 'X-B3-Sampled': 'false' }), { 'X-B3-Sampled': '0' });
    assert.deepEqual(passedOn({ 'X-B3-Flags': '1' }), { 'X-B3-Flags': '1' });
  },
  'debug is kept from one encoding to the other, and beside W3C’s': () => {
    const multi = extractContext({ ...IDS, 'X-B3-Flags': '1' });
    assert.ok(multi);
    assert.equal(injectContext({ ...multi, encodings: ['b3'] }).b3, `${TRACE}-${SPAN}-d`);
    const single = extractContext({ b3: `${TRACE}-${SPAN}-d-${PARENT}` });
    assert.ok(single);
    assert.deepEqual(injectContext({ ...single, encodings: ['b3-multi'] }), {
      traceparent: `00-${TRACE}-${SPAN}-01`,
      ...IDS,
      'X-B3-ParentSpanId': PARENT,
      'X-B3-Flags': '1',
    });
    const both = { traceparent: `00-${TRACE}-${SPAN}-01`, b3: `${TRACE}-${SPAN}-d` };
    assert.deepEqual(passedOn(both), both);
  },
  'an empty sampling header leaves the ids valid': () =>
    assert.deepEqual(passedOn({ ...IDS, 'X-B3-Sampled': '' }), IDS),
  'a malformed single header doesn’t hide valid ones': () => {
    const valid = { ...IDS, 'X-B3-Sampled': '1' };
    for (const b3 of ['', '-', 'x', TRACE, `${TRACE}-`, `${TRACE}-${SPAN}-7`, `${TRACE}-${SPAN}-1-${PARENT}-1`])
      assert.equal(extractContext({ b3, ...valid })?.ids?.traceId, TRACE, b3);
    assert.equal(extractContext({ traceparent: 'ff-x', ...valid })?.ids?.traceId, TRACE);
  },
  'ids in upper case are folded': () =>
    assert.equal(passedOn({ b3: `${TRACE.toUpperCase()}-${SPAN.toUpperCase()}-1` }).b3, `${TRACE}-${SPAN}-1`),
  'names of headers are found in any case, as Kafka and gRPC pass them on': () => {
    assert.deepEqual(passedOn({ 'x-B3-traceID': TRACE, 'X-B3-SPANID': SPAN }), IDS);
    assert.deepEqual(passedOn({ B3: '0' }), { b3: '0' });
  },
};
