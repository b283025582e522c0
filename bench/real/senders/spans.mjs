/** What every client sends, so that each span can be compared with its number alone. */

const KINDS = ['internal', 'server', 'client', 'producer', 'consumer'];

/**
 * @param {number} number
 * @param {number} second when the trace began, in seconds since 1970
 */
export const spanAt = (number, second) => {
  const startNs = (number % 1000) * 1_000_000 + (number % 997) * 1000;
  const durationNs = (1 + (number % 50)) * 100_000;
  return {
    name: `GET /items/${number % 10}`,
    kind: KINDS.indexOf('internal') + (number % KINDS.length),
    start: [second, startNs],
    end: [second + Math.floor((startNs + durationNs) / 1e9), (startNs + durationNs) % 1e9],
    attributes: {
      number,
      'url.full': `http://items.example/items/${number}?q=ä€😀`,
      'http.response.status_code': number % 100 === 0 ? 503 : 200,
      ratio: number + 0.5,
      cached: number % 2 === 0,
    },
    isFailed: number % 100 === 0,
    hasEvent: number % 20 === 0,
  };
};
