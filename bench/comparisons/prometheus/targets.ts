import { createServer } from 'node:http';

import { Random } from '#bench/harness/random.ts';

/**
 * Serves many scrape targets, one for each path `/0`, `/1` …: `node bench/comparisons/prometheus/targets.ts SERIES SHARE`. In each
 * scrape, this share of the values differs from the scrape before by the same client. Prints its port.
 */
const SERIES = Number(process.argv[2]);
const SHARE = Number(process.argv[3]);

const random = new Random(1);
const values = new Map<string, number[]>();

const server = createServer((request, response) => {
  const client = request.headers['user-agent'] ?? '';
  const key = `${client} ${request.url}`;
  const mine = values.get(key) ?? Array.from({ length: SERIES }, (_, i) => i * 1000);
  values.set(key, mine);
  const first = random.below(SERIES);
  for (let i = 0; i < SERIES * SHARE; i += 1) {
    const at = (first + i * 7) % SERIES;
    mine[at] = (mine[at] ?? 0) + 1 + random.below(50);
  }
  let body = '# HELP requests_total Requests.\n# TYPE requests_total counter\n';
  for (const [i, value] of mine.entries())
    body += `requests_total{code="${i % 5}00",handler="/api/v1/path-${i}",method="get"} ${value}\n`;
  response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' }).end(body);
});
server.keepAliveTimeout = 120_000;
server.listen(0, '127.0.0.1', () => {
  const address = server.address();
  console.log(typeof address === 'object' && address !== null ? address.port : '');
});
