import { DEVIATIONS, ZIPKIN_SUITES } from '#lib/traces/api/zipkin/testdata/cases.ts';
import { runCheck } from '#lib/traces/api/zipkin/testdata/server.ts';
import { messageOf } from '#lib/model/message-of.ts';

/** Runs the cases of Zipkin's tests. @returns also a table by suite, and a line for each case that fails */
export const measureZipkin = async () => {
  const rows = [
    '| Suite | Zipkin’s class | Its tests | Cases here | Passed |',
    '| --- | --- | ---: | ---: | ---: |',
  ];
  const deviations: string[] = [];
  let [count, upstream] = [0, 0];
  for (const suite of ZIPKIN_SUITES) {
    const cases = Object.entries(suite.cases);
    const failed: string[] = [];
    for (const [name, check] of cases)
      await runCheck(check).catch((cause: unknown) =>
        failed.push(
          `- “${name}” (${suite.name}): ${DEVIATIONS[name] ?? `**Not intended:** ${messageOf(cause)}`}`,
        ),
      );
    rows.push(
      `| ${suite.name} | \`${suite.origin}\` | ${suite.upstream} | ${cases.length} | ${cases.length - failed.length} |`,
    );
    deviations.push(...failed);
    count += cases.length;
    upstream += suite.upstream;
  }
  return { count, upstream, passed: count - deviations.length, table: rows.join('\n'), deviations };
};
