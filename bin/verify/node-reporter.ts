import path from 'node:path';
import { Transform } from 'node:stream';
import type { TestEvent } from 'node:test/reporters';

import { record, recordFailure } from './results.ts';

const note = ({ type, data }: TestEvent): void => {
  if (type !== 'test:pass' && type !== 'test:fail') return;
  const name = `${path.relative('.', data.file ?? '')}: ${data.name}`;
  if (data.skip) record('skipped', data.skip === true ? name : `${name} (${data.skip})`);
  else if (data.details.type === 'suite') return;
  else if (type === 'test:pass') record('passed', name);
  else recordFailure(name, data.details.error.message);
};

export default new Transform({
  writableObjectMode: true,
  transform: (event: TestEvent, _encoding, done) => {
    note(event);
    done();
  },
});
