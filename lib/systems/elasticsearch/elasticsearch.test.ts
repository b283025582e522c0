import path from 'node:path';

import { testRecordings } from '../testdata/recorded-tests.ts';

import { elasticsearch } from './elasticsearch.ts';

testRecordings(elasticsearch, path.join(import.meta.dirname, 'testdata'), ['chart.health']);
