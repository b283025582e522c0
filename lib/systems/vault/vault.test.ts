import path from 'node:path';

import { testRecordings } from '../testdata/recorded-tests.ts';

import { vault } from './vault.ts';

testRecordings(vault, path.join(import.meta.dirname, 'testdata'), ['chart.sealed']);
