/** The last microsecond of 2261. Soon after it, nanoseconds since 1970 no longer fit into 64 bits. */
const MAX_US = Date.UTC(2262, 0) * 1000 - 1;

/**
 * A time in RFC 3339 with nine decimal places. One that 64 bits can't hold becomes the nearest that they can.
 * @param us microseconds since 1970
 * @param ns the rest, from 0 to 999 nanoseconds
 */
export const rfc3339Nano = (us: number, ns = 0): string => {
  const whole = Math.min(MAX_US, Math.max(0, Math.floor(us)));
  const rest = (whole % 1e6) * 1000 + Math.floor(ns);
  const seconds = new Date((whole - (whole % 1e6)) / 1000).toISOString().slice(0, 19);
  return `${seconds}.${String(rest).padStart(9, '0')}Z`;
};
