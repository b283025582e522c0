import path from 'node:path';
import { Transform } from 'node:stream';
import type { TestEvent } from 'node:test/reporters';

import { record, recordFailure } from './results.ts';

/** The tests inside have reported their own errors. */
const failedOnlyInside = (error: Error): boolean =>
  'failureType' in error && error.failureType === 'subtestsFailed';

const note = ({ type, data }: TestEvent): void => {
  // Node.js reports what a test throws after its end only as a remark, and then exits with 1.
  if (type === 'test:diagnostic' && data.message.includes('asynchronous activity after the test ended'))
    recordFailure('an error after the end of a test', data.message.replaceAll('. ', '.\n'));
  if (type !== 'test:pass' && type !== 'test:fail') return;
  const name = `${path.relative('.', data.file ?? '')}: ${data.name}`;
  if (data.skip) record('skipped', data.skip === true ? name : `${name} (${data.skip})`);
  else if (type === 'test:pass') {
    if (data.details.type !== 'suite') record('passed', name);
  } else if (!failedOnlyInside(data.details.error)) recordFailure(name, data.details.error.message);
};

export default new Transform({
  writableObjectMode: true,
  transform: (event: TestEvent, _encoding, done) => {
    note(event);
    done();
  },
});
