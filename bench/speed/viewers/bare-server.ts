// Answers every GET with the bytes of the last PUT, and sends its port to its parent.
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';

let body: Buffer = Buffer.alloc(0);
const server = createServer((request, response) => {
  if (request.method === 'GET') response.end(body);
  else
    void buffer(request).then((sent) => {
      body = sent;
      response.end();
    });
}).listen(0, '127.0.0.1', () => process.send?.(server.address()));
