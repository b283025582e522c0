import { gradeOf } from './conformance/explanation.ts';
import type { Grade } from './conformance/explanation.ts';
import { readRecordings } from './conformance/recording.ts';
import { replay } from './conformance/replay.ts';
import { readResults, writeResults } from './conformance/results.ts';

// Grades what today's Quorate says about the recordings of the conformance suite, and stores the grades for the manual.
// The arguments name systems; without any, all are graded. The totals also say how it does if nobody sends it logs.

const chosen = process.argv.slice(2);
const none = (): Record<Grade, number> => ({ right: 0, unknown: 0, wrong: 0, none: 0 });
const totals = { 'with logs': none(), 'without logs': none() };
for (const [file, results] of readResults()) {
  if (chosen.length > 0 && !chosen.includes(file)) continue;
  const grades = Object.entries(readRecordings(file)).map(([fault, recording]) => {
    const { grade, mistakes } = gradeOf(fault, replay(recording));
    const bare =
      recording.logs === undefined ? grade : gradeOf(fault, replay({ ...recording, logs: [] })).grade;
    console.log(
      [file, fault, grade, ...mistakes, ...(bare === grade ? [] : [`(without logs: ${bare})`])].join(' '),
    );
    totals['with logs'][grade] += 1;
    totals['without logs'][bare] += 1;
    if (grade === 'wrong') process.exitCode = 1;
    return [fault, grade] as const;
  });
  writeResults(file, { ...results, explanations: Object.fromEntries(grades) });
}
console.table(totals);
