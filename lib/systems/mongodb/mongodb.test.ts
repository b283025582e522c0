import path from 'node:path';

import { testRecordings } from '../testdata/recorded-tests.ts';

import { ACTIVITY_CHARTS } from './activity.ts';
import { mongodb } from './mongodb.ts';

testRecordings(mongodb, path.join(import.meta.dirname, 'testdata'), [
  'chart.lag',
  ...ACTIVITY_CHARTS.map(({ title }) => title),
]);
