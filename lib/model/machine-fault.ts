import { messageOf } from './message-of.ts';

/** As the operating system and SQLite word them. Only the message is left of an error that was passed on. */
const FAULTS: readonly (readonly [RegExp, string])[] = [
  [
    /\b(?:ENOSPC|EDQUOT)\b|disk is full/,
    'Quorate’s disk is full; free some space in its data folder and try again',
  ],
  [/\bEROFS\b|readonly database/, 'Quorate’s data folder is read-only; make it writable and try again'],
  [/\b(?:EACCES|EPERM):/, 'Quorate may not write to its data folder; correct the permissions and try again'],
  [
    /\bEIO\b|disk I\/O error|unable to open database/,
    'Quorate can’t use its disk; check its data folder and try again',
  ],
  [/\bE[MN]FILE\b/, 'Quorate has run out of open files; raise their limit and try again'],
];

/** What is wrong with this machine and what to do, if that caused an error; otherwise null. */
export const machineFault = (cause: unknown): string | null =>
  FAULTS.find(([pattern]) => pattern.test(messageOf(cause)))?.[1] ?? null;
