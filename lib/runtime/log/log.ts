import { stripVTControlCharacters } from 'node:util';
import { BroadcastChannel, setEnvironmentData } from 'node:worker_threads';

import pino from 'pino';
import type { Logger } from 'pino';

import { SECRET } from '#lib/model/rights/secret.ts';

import { captureConsole, LOG_KEY } from './console.ts';
import type { LogEntry } from './console.ts';
import { openOutput } from './output.ts';

const PASSWORD_IN_URL = /(:\/\/[^\s:/?#]*):[^\s/?#]+@/g;
/** What could end a line, or change how a terminal shows it. */
const CONTROLS = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

const escaped = (text: string): string =>
  text.replaceAll(CONTROLS, (found) =>
    found === '\n' ? '\\n' : `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

const lineOf = (json: string, format: string): string => {
  if (format === 'json') return json.trimEnd();
  const { time, level, thread, msg } = JSON.parse(json) as Record<
    'time' | 'level' | 'thread' | 'msg',
    string
  >; // pino wrote it
  return format === 'logfmt'
    ? `time=${time} level=${level} thread=${thread} msg=${JSON.stringify(msg)}`
    : `${time} ${level.padEnd(5)} [${thread}] ${msg}`;
};

let logger: Logger | null = null;

const write = ({ level, thread, text }: LogEntry): void => {
  const message = stripVTControlCharacters(text)
    .replace(/^quorate: /, '')
    .replaceAll(PASSWORD_IN_URL, `$1:${SECRET}@`)
    .trim();
  if (message !== '') logger?.[level]({ thread }, message);
};

/**
 * From now on, each call of `console` is one line on standard error, also in workers that start later and call `joinLog`.
 * @param level one of `LOG_LEVELS`
 * @param format one of `LOG_FORMATS`
 */
export const startLog = (level = 'info', format = 'text'): void => {
  // If something writes past the log after the reader has exited, that error must not end the process.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const output = openOutput((lines) =>
    console.error(`${lines} log lines were dropped, because the output was blocked or full`),
  );
  logger = pino(
    {
      level,
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (name) => ({ level: name.toUpperCase() }) },
    },
    { write: (json) => output(`${escaped(lineOf(json, format))}\n`) },
  );
  captureConsole('main', write);
  const channel = new BroadcastChannel(LOG_KEY);
  channel.onmessage = ({ data }) => write(data as LogEntry); // only `joinLog` posts there
  channel.unref();
  setEnvironmentData(LOG_KEY, true);
};

/** Runs a function whose lines `--log.level` must not hide. */
export const atAnyLevel = (run: () => void): void => {
  const usual = logger;
  logger = usual?.child({}, { level: 'debug' }) ?? null;
  try {
    run();
  } finally {
    logger = usual;
  }
};
