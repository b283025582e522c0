import path from 'node:path';

import { testRecordings } from '../testdata/recorded-tests.ts';

import { ACTIVITY_CHARTS } from './activity.ts';
import { mysqlGroupReplication } from './group-replication.ts';

testRecordings(
  mysqlGroupReplication,
  path.join(import.meta.dirname, 'testdata'),
  ACTIVITY_CHARTS.map(({ title }) => title),
);
