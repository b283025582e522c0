import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { timeProblem } from '../limits.ts';
import type { LogEntry } from '../log-stream.ts';

import { metadataOf } from './entries.ts';
import type { ReadLine } from './ndjson.ts';

const LEVELS = ['critical', 'critical', 'critical', 'error', 'warn', 'info', 'info', 'debug'];
const FACILITIES = (
  'kern user mail daemon auth syslog lpr news uucp cron authpriv ftp ntp audit alert clock ' +
  'local0 local1 local2 local3 local4 local5 local6 local7'
).split(' ');
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

const PRIORITY = /^<(\d{1,3})>/;
/** RFC 5424, §6: version, time, host, application, process, message id. */
const HEADER_5424 = /^1 (\S+) (\S+) (\S+) (\S+) (\S+) /;
/** RFC 3164, §4.1. `rsyslog` also forwards it with a time of RFC 3339. */
const HEADER_3164 =
  /^(?:([A-Z][a-z]{2}) {1,2}(\d{1,2}) (\d\d):(\d\d):(\d\d)|(\d{4}-\d\d-\d\dT\S+)) (?:([^\s:[\]]+) )?([^\s:[\]]*)(?:\[([^\]]*)\])?: ?/;
const ELEMENT = /^\[([^\s\]]+)((?: [^\s=\]]+="(?:[^"\\\]]|\\.)*")*)\]/;
const PARAMETER = /([^\s=]+)="((?:[^"\\\]]|\\.)*)"/g;

const timeOf = (text: string): Pick<LogEntry, 'us' | 'ns'> | null => {
  const ms = Date.parse(text);
  if (Number.isNaN(ms)) return null;
  const fraction = (/\.(\d{1,9})/.exec(text)?.[1] ?? '').padEnd(9, '0');
  return { us: ms * 1000 + Number(fraction.slice(3, 6)), ns: Number(fraction.slice(6)) };
};

/** A time without a year or zone: in the local zone, and in the year that puts it closest to now. */
const localTime = (month: string, day: string, clock: readonly string[], now: Ms): number => {
  const [hours = 0, minutes = 0, seconds = 0] = clock.map(Number);
  const year = new Date(now).getFullYear();
  const candidates = [year - 1, year, year + 1].map((each) =>
    new Date(each, MONTHS.indexOf(month), Number(day), hours, minutes, seconds).getTime(),
  );
  return candidates.reduce((best, at) => (Math.abs(at - now) < Math.abs(best - now) ? at : best));
};

/** `rsyslog` writes control characters in octal, such as the newlines of a stack trace. */
const unescaped = (text: string): string =>
  text.replaceAll(/#0(11|12|15)/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

const present = (values: Labels): Labels =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== '' && value !== '-'));

interface Message {
  readonly at: Pick<LogEntry, 'us' | 'ns'> | null;
  /** As it was written. */
  readonly timestamp: string;
  readonly host: string;
  readonly app: string;
  readonly metadata: Labels;
  readonly line: string;
}

const read5424 = (text: string, header: RegExpExecArray): Message => {
  const [all, time = '', host = '', app = '', procid = '', msgid = ''] = header;
  const metadata = Object.entries(present({ procid, msgid }));
  let rest = text.slice(all.length);
  if (rest.startsWith('-')) rest = rest.slice(1);
  else
    for (let element = ELEMENT.exec(rest); element !== null; element = ELEMENT.exec(rest)) {
      const [whole, id = '', parameters = ''] = element;
      if (parameters === '') metadata.push(['sd_id', id]);
      for (const [, name = '', value = ''] of parameters.matchAll(PARAMETER))
        metadata.push([`${id}_${name}`.replaceAll(/\W/g, '_'), value.replaceAll(/\\(["\\\]])/g, '$1')]);
      rest = rest.slice(whole.length);
    }
  // `rsyslog` keeps the space after the name of the program, so that there are two.
  const line = rest.replace(/^ {1,2}/, '').replace(/^\uFEFF/, '');
  return { at: timeOf(time), timestamp: time, host, app, metadata: metadataOf(metadata), line };
};

const read3164 = (text: string, now: Ms): Message => {
  const header = HEADER_3164.exec(text);
  if (header === null) return { at: null, timestamp: '', host: '', app: '', metadata: {}, line: text };
  const [
    all,
    month,
    day = '',
    hours = '',
    minutes = '',
    seconds = '',
    time,
    host = '',
    app = '',
    procid = '',
  ] = header;
  const at =
    month === undefined
      ? timeOf(time ?? '')
      : { us: localTime(month, day, [hours, minutes, seconds], now) * 1000, ns: 0 };
  const timestamp = time ?? `${month} ${day} ${hours}:${minutes}:${seconds}`;
  return { at, timestamp, host, app, metadata: present({ procid }), line: text.slice(all.length) };
};

/**
 * Reads a syslog message of either standard. What isn't one is kept as a line.
 * @param peer the address that sent it, for messages without a host
 */
export const parseSyslog = (message: string, peer: string, now: Ms): ReadLine => {
  const text = message.replace(/\r?\n$/, '');
  const [prefix = '', number] = PRIORITY.exec(text) ?? [];
  const priority = Number(number ?? 13); // user.notice, as RFC 3164 says
  const rest = text.slice(prefix.length);
  const header = HEADER_5424.exec(rest);
  const { at, timestamp, host, app, metadata, line } =
    header === null ? read3164(rest, now) : read5424(rest, header);
  // A sender with a wrong clock or in another time zone would never learn that its lines are refused.
  const isTimely = at !== null && timeProblem(at.us, now) === null;
  return {
    labels: present({ host: host === '' || host === '-' ? peer : host, app }),
    entry: {
      ...(isTimely ? at : { us: now * 1000, ns: 0 }),
      line: unescaped(line),
      metadata: {
        level: LEVELS[priority % 8] ?? 'unknown',
        facility: FACILITIES[priority >> 3] ?? String(priority >> 3),
        ...metadata,
        ...(isTimely ? {} : present({ timestamp })),
      },
    },
  };
};
