import path from 'node:path';

import { testRecordings } from '../testdata/recorded-tests.ts';

import { mongodb } from './mongodb.ts';

testRecordings(mongodb, path.join(import.meta.dirname, 'testdata'), ['chart.lag']);
