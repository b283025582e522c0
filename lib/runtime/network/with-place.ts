/** Adds the address to an error message that doesn't contain it. `connect ECONNREFUSED 10.0.0.1:9100` does. */
export const withPlace = (place: string, message: string): string =>
  /^connect \S+ \S+:\d+| is a blocked address /.test(message) || message.startsWith(`${place}: `)
    ? message
    : `${place}: ${message}`;
