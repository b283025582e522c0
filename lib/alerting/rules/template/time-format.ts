export const MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];
const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

/** The parts of a layout, which shows how it writes Monday, January 2, 2006, 15:04:05 (Go documentation, package time). */
export const PARTS =
  /January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|__2|_2(?!006)|002|0[1-6]|15|PM|pm|[Z-]07(?::?00)?|[.,](?:0+|9+)(?!\d)|[1-5]/g;

const two = (value: number, fill = '0'): string => String(value).padStart(2, fill);

const zoneText = (part: string, offsetMinutes: number): string => {
  if (part.startsWith('Z') && offsetMinutes === 0) return 'Z';
  const size = Math.abs(offsetMinutes);
  const minutes = part.length > 3 ? `${part.includes(':') ? ':' : ''}${two(size % 60)}` : '';
  return `${offsetMinutes < 0 ? '-' : '+'}${two(Math.trunc(size / 60))}${minutes}`;
};

const fractionText = (part: string, ms: number): string => {
  const digits = String(ms)
    .padStart(3, '0')
    .padEnd(part.length - 1, '0')
    .slice(0, part.length - 1);
  if (part.charAt(1) === '0') return part.charAt(0) + digits;
  const kept = digits.replace(/0+$/, '');
  return kept === '' ? '' : part.charAt(0) + kept;
};

/**
 * Formats a time like Go's `Time.Format`.
 * @param offsetMinutes the difference between local time and UTC
 */
export const formatTime = (unixMs: number, offsetMinutes: number, layout: string): string => {
  // Its UTC fields are those of the local time.
  const at = new Date(unixMs + offsetMinutes * 60_000);
  const [year, month, day, hour] = [at.getUTCFullYear(), at.getUTCMonth(), at.getUTCDate(), at.getUTCHours()];
  const dayOfYear = Math.floor((Date.UTC(year, month, day) - Date.UTC(year, 0, 1)) / 86_400_000) + 1;
  const [monthName = '', dayName = ''] = [MONTHS[month], DAYS[at.getUTCDay()]];
  const texts: Readonly<Record<string, string>> = {
    January: monthName,
    Jan: monthName.slice(0, 3),
    '1': String(month + 1),
    '01': two(month + 1),
    Monday: dayName,
    Mon: dayName.slice(0, 3),
    '2': String(day),
    _2: two(day, ' '),
    '02': two(day),
    __2: String(dayOfYear).padStart(3, ' '),
    '002': String(dayOfYear).padStart(3, '0'),
    '15': two(hour),
    '3': String(hour % 12 || 12),
    '03': two(hour % 12 || 12),
    '4': String(at.getUTCMinutes()),
    '04': two(at.getUTCMinutes()),
    '5': String(at.getUTCSeconds()),
    '05': two(at.getUTCSeconds()),
    '2006': String(year).padStart(4, '0'),
    '06': two(year % 100),
    PM: hour < 12 ? 'AM' : 'PM',
    pm: hour < 12 ? 'am' : 'pm',
    MST: offsetMinutes === 0 ? 'UTC' : zoneText('-07', offsetMinutes),
  };
  return layout.replace(PARTS, (part) => {
    if (/^[.,]/.test(part)) return fractionText(part, at.getUTCMilliseconds());
    return texts[part] ?? zoneText(part, offsetMinutes);
  });
};
