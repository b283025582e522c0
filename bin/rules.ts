import { glob, readFile } from 'node:fs/promises';
import path from 'node:path';

import { checkExpr } from '#lib/alerting/rules/expr.ts';
import { readRuleFile } from '#lib/alerting/rules/file.ts';
import { ruleProblemText } from '#lib/alerting/rules/problem.ts';
import type { RuleProblem } from '#lib/alerting/rules/problem.ts';
import type { RuleGroup } from '#lib/alerting/rules/rule.ts';
import { failureText, runTestFile } from '#lib/alerting/rules/unit-test/run.ts';
import { readTestFile } from '#lib/alerting/rules/unit-test/test-file.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';

/** The content of a file, or its errors, one per line. */
type Read<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly wrong: readonly string[] };

const wrong = (
  problems: readonly RuleProblem[],
): { readonly ok: false; readonly wrong: readonly string[] } => ({
  ok: false,
  wrong: problems.map(ruleProblemText),
});

export const readText = async (file: string): Promise<Read<string>> => {
  try {
    return { ok: true, value: decodeText(await readFile(file)) };
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    return { ok: false, wrong: [`${file} cannot be read: ${reason}`] };
  }
};

export const readRules = async (file: string, intervalMs: number): Promise<Read<readonly RuleGroup[]>> => {
  const text = await readText(file);
  if (!text.ok) return text;
  const read = readRuleFile(text.value, file, { source: 'file', intervalMs, checkExpr });
  return read.ok ? { ok: true, value: read.groups } : wrong(read.problems);
};

/** The groups of all rule files that a test file names. Paths are relative to the test file. */
const readAllRules = async (
  testFile: string,
  patterns: readonly string[],
  intervalMs: number,
): Promise<Read<readonly RuleGroup[]>> => {
  const groups: RuleGroup[] = [];
  for (const pattern of patterns) {
    const cwd = path.dirname(testFile);
    const files = (await Array.fromAsync(glob(pattern, { cwd }))).map((found) => path.resolve(cwd, found));
    if (files.length === 0) console.error(`  warning: no file matches ${pattern}`);
    for (const file of files.sort()) {
      const read = await readRules(path.relative('.', file), intervalMs);
      if (!read.ok) return read;
      groups.push(...read.value);
    }
  }
  return { ok: true, value: groups };
};

const runFile = async (file: string): Promise<readonly string[]> => {
  const text = await readText(file);
  if (!text.ok) return text.wrong;
  const read = readTestFile(text.value, file);
  if (!read.ok) return wrong(read.problems).wrong;
  const { ruleFiles, evaluationIntervalMs } = read.file;
  const groups = await readAllRules(file, ruleFiles, evaluationIntervalMs);
  return groups.ok
    ? runTestFile(read.file, groups.value).flatMap(({ failures }) => failures.map(failureText))
    : groups.wrong;
};

/** `quorate test-rules`: runs rule unit tests with the output of `promtool test rules`. @returns the exit code */
export const testRules = async (files: readonly string[]): Promise<number> => {
  let failed = false;
  for (const file of files) {
    console.log(`Processing test file: ${file}`);
    const failures = await runFile(file);
    if (failures.length === 0) console.log('  SUCCESS\n');
    else console.error(`  FAILED:\n${failures.join('\n\n')}\n\n`);
    failed ||= failures.length > 0;
  }
  return failed ? 1 : 0;
};

/** `quorate check-rules`: validates rule files and prints their errors. @returns the exit code */
export const checkRules = async (files: readonly string[]): Promise<number> => {
  let failed = false;
  for (const file of files) {
    console.log(`Checking ${file}`);
    const read = await readRules(file, 60_000);
    if (read.ok)
      console.log(
        `  SUCCESS: ${read.value.reduce((sum, group) => sum + group.rules.length, 0)} rules found\n`,
      );
    else console.error(`  FAILED:\n${read.wrong.join('\n')}`);
    failed ||= !read.ok;
  }
  return failed ? 1 : 0;
};
