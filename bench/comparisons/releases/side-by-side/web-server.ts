// A service for checks: `web-server.ts ADDRESS PORT`. The file `status` in its folder replaces the status of its responses.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

const [address, port] = process.argv.slice(2);

createServer((_request, response) => {
  void readFile('status', 'utf8').then(
    (status) => response.writeHead(Number(status)).end(),
    () => response.end('ok'),
  );
}).listen(Number(port), address);
