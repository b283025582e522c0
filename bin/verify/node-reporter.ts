import path from 'node:path';
import { Transform } from 'node:stream';
import type { TestEvent } from 'node:test/reporters';

import { record } from './results.ts';

const note = ({ type, data }: TestEvent): void => {
  if (type !== 'test:pass' && type !== 'test:fail') return;
  const name = `${path.relative('.', data.file ?? '')}: ${data.name}`;
  if (data.skip) record('skipped', data.skip === true ? name : `${name} (${data.skip})`);
  else if (data.details.type !== 'suite') record(type === 'test:pass' ? 'passed' : 'failed', name);
};

export default new Transform({
  writableObjectMode: true,
  transform: (event: TestEvent, _encoding, done) => {
    note(event);
    done();
  },
});
