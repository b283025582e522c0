import { gradeOf } from './conformance/explanation.ts';
import { readRecordings } from './conformance/recording.ts';
import { replay } from './conformance/replay.ts';
import { readResults, writeResults } from './conformance/results.ts';

// Grades what today's Quorate says about the recordings of the conformance suite, and stores the grades for the manual.
// The arguments name systems; without any, all are graded.

const chosen = process.argv.slice(2);
for (const [file, results] of readResults()) {
  if (chosen.length > 0 && !chosen.includes(file)) continue;
  const grades = Object.entries(readRecordings(file)).map(([fault, recording]) => {
    const { grade, mistakes } = gradeOf(fault, replay(recording));
    console.log([file, fault, grade, ...mistakes].join(' '));
    if (grade === 'wrong') process.exitCode = 1;
    return [fault, grade] as const;
  });
  writeResults(file, { ...results, explanations: Object.fromEntries(grades) });
}
