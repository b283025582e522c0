import { DECODER_CASES } from './decoder-cases.ts';
import { LINKER_CASES } from './linker-cases.ts';
import { QUERY_CASES } from './query-cases.ts';
import { SERVER_CASES } from './server-cases.ts';
import { STORE_CASES } from './store-cases.ts';

/**
 * The behaviour that five test classes of Zipkin check, as requests to its API. `upstream` is how many tests the class
 * had in April 2026. Those of Java's interfaces, of log messages and of the wording of errors have no counterpart here.
 */
export const ZIPKIN_SUITES = [
  { name: 'decoder', origin: 'SpanBytesDecoderTest', upstream: 50, cases: DECODER_CASES },
  { name: 'linker', origin: 'DependencyLinkerTest', upstream: 40, cases: LINKER_CASES },
  { name: 'query', origin: 'QueryRequestTest', upstream: 32, cases: QUERY_CASES },
  { name: 'span store', origin: 'ITSpanStore', upstream: 28, cases: STORE_CASES },
  { name: 'server', origin: 'ITZipkinServer', upstream: 20, cases: SERVER_CASES },
] as const;

const SHORT_IDS =
  'A trace is identified by the last 64 bits of its id, as in Zipkin with `STRICT_TRACE_ID=false`, so that services that shorten ids stay in it.';

/** The cases that fail on purpose, and why. */
export const DEVIATIONS: Readonly<Record<string, string>> = {
  'a trace id in upper case is rejected': 'It is folded to lower case, so that the spans aren’t lost.',
  'ids that differ only in their first 64 bits are different traces': SHORT_IDS,
  'by service, beside a trace whose id is the last 64 bits': SHORT_IDS,
  'by span name, beside a trace whose id is the last 64 bits': SHORT_IDS,
  'pages of any origin may read': 'Any site that a user visits could read the traces.',
  'the first page redirects to /zipkin/': 'The first page is Quorate’s overview.',
  '/info gives Zipkin’s version': 'Quorate has no version of Zipkin to report.',
};
