import { codecOf } from '../protobuf/schema.ts';

const MATCHER = { type: [1, 'int32'], name: [2, 'string'], value: [3, 'string'] } as const;
const QUERY = { from: [1, 'int64'], to: [2, 'int64'], matchers: [3, MATCHER, 'repeated'] } as const;

export const READ_REQUEST = codecOf('ReadRequest', {
  queries: [1, QUERY, 'repeated'],
  acceptedTypes: [2, 'int32', 'repeated'],
});

const LABEL = { name: [1, 'string'], value: [2, 'string'] } as const;
const CHUNK = { from: [1, 'int64'], to: [2, 'int64'], encoding: [3, 'int32'], data: [4, 'bytes'] } as const;
const SERIES = { labels: [1, LABEL, 'repeated'], chunks: [2, CHUNK, 'repeated'] } as const;

export const CHUNKED_RESPONSE = codecOf('ChunkedReadResponse', {
  series: [1, SERIES, 'repeated'],
  queryIndex: [2, 'int64'],
});
