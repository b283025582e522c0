import assert from 'node:assert/strict';
import { test } from 'node:test';

import { metricFamilies } from './self-metrics.ts';

test('metrics of every type have the form of Prometheus’s self_metrics', () => {
  const families = metricFamilies(`# HELP b_seconds How long it took.
# TYPE b_seconds histogram
b_seconds_bucket{le="0.1",thread="main"} 2
b_seconds_bucket{le="+Inf",thread="main"} 3
b_seconds_sum{thread="main"} 0.5
b_seconds_count{thread="main"} 3
# HELP c_total How often.
# TYPE c_total counter
c_total{thread="watch",method="a"} 7
c_total{thread="data",method="a"} 8
# HELP a How much.
# TYPE a gauge
a NaN
# HELP d_seconds A summary.
# TYPE d_seconds summary
d_seconds{quantile="0.5"} 2
d_seconds_sum 4
d_seconds_count 2
# HELP unused It has no series.
# TYPE unused gauge
`);
  const label = (...pairs: string[]): object[] =>
    pairs.map((pair) => ({ name: pair.split('=')[0], value: pair.split('=')[1] }));
  assert.deepEqual(families, [
    { name: 'a', help: 'How much.', type: 'GAUGE', metric: [{ gauge: { value: 'NaN' } }] },
    {
      name: 'b_seconds',
      help: 'How long it took.',
      type: 'HISTOGRAM',
      metric: [
        {
          label: label('thread=main'),
          histogram: {
            sampleCount: '3',
            sampleSum: 0.5,
            bucket: [
              { cumulativeCount: '2', upperBound: 0.1 },
              { cumulativeCount: '3', upperBound: 'Infinity' },
            ],
          },
        },
      ],
    },
    {
      name: 'c_total',
      help: 'How often.',
      type: 'COUNTER',
      metric: [
        { label: label('method=a', 'thread=watch'), counter: { value: 7 } },
        { label: label('method=a', 'thread=data'), counter: { value: 8 } },
      ],
    },
    {
      name: 'd_seconds',
      help: 'A summary.',
      type: 'SUMMARY',
      metric: [{ summary: { sampleCount: '2', sampleSum: 4, quantile: [{ quantile: 0.5, value: 2 }] } }],
    },
  ]);
});
