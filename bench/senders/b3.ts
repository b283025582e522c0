import path from 'node:path';
import { run } from 'node:test';

const TESTS = path.join(import.meta.dirname, '../../lib/traces/propagation/propagation.test.ts');

/** The defects of `@opentelemetry/propagator-b3` 2.12, each after the start of the name of the test that rules it out. */
const DEFECTS = [
  ['an undecided trace', 'an open sampling decision is passed on as a denial'],
  ['a decision without ids', '`b3: 0` is lost'],
  ['debug is kept', 'the debug flag is lost between encodings'],
  ['an empty sampling header', 'an empty `X-B3-Sampled` drops the whole context'],
  ['a malformed single header', 'a malformed `b3` hides valid `X-B3-…` headers'],
  ['ids in upper case', 'ids stay in upper case, which Zipkin rejects'],
  ['every B3 context', 'headers aren’t found unless their names are in lower case'],
] as const;

/** Runs the tests of trace propagation. @returns them as a table, and whether all of them exist and pass */
export const testPropagation = async (): Promise<{ readonly table: string; readonly isPassed: boolean }> => {
  const results = new Map<string, boolean>();
  await run({ files: [TESTS], execArgv: ['--conditions=react-server'] })
    .on('test:pass', ({ name, skip }) => results.set(name, skip === undefined))
    .on('test:fail', ({ name }) => results.set(name, false))
    .toArray();
  for (const [start] of DEFECTS)
    if (!results.keys().some((name) => name.startsWith(start))) results.set(`${start}: no such test`, false);
  const rows = [...results].map(([name, isPassed]) => {
    const [, defect = ''] = DEFECTS.find(([start]) => name.startsWith(start)) ?? [];
    return `| ${name} | ${defect} | ${isPassed ? '✓' : '✗'} |`;
  });
  return {
    table: ['| test | defect of OpenTelemetry’s B3 propagator | |', '| --- | --- | --- |', ...rows].join(
      '\n',
    ),
    isPassed: results.values().every(Boolean),
  };
};
