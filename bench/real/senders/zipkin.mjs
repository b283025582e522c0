/** Sends spans with Zipkin's client for JavaScript: `zipkin.mjs v1|v2 URL TRACES SPANS`. Prints the ids of the traces. */
import http from 'zipkin-transport-http';
import zipkin from 'zipkin';

import { spanAt } from './spans.mjs';

const [version, url, traces, spans] = process.argv.slice(2);
const { Annotation, BatchRecorder, ExplicitContext, Tracer, jsonEncoder } = zipkin;
let sending = 0;
const failures = [];
const logger = new http.HttpLogger({
  endpoint: url,
  jsonEncoder: version === 'v1' ? jsonEncoder.JSON_V1 : jsonEncoder.JSON_V2,
  httpInterval: 50,
  fetchImplementation: async (...request) => {
    sending += 1;
    try {
      const response = await fetch(...request);
      if (!response.ok) failures.push(`${response.status} ${await response.clone().text()}`);
      return response;
    } finally {
      sending -= 1;
    }
  },
});
const recorder = new BatchRecorder({ logger });
const tracer = new Tracer({
  ctxImpl: new ExplicitContext(),
  recorder,
  localServiceName: `Sender ${version}`,
});
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const ids = [];
for (let each = 0; each < Number(traces); each += 1) {
  const root = tracer.createRootId();
  ids.push(root.traceId);
  for (let number = 0; number < Number(spans); number += 1) {
    const { name, attributes } = spanAt(number, 0);
    tracer.letId(number === 0 ? root : tracer.letId(root, () => tracer.createChildId()), () => {
      tracer.recordServiceName(tracer.localEndpoint.serviceName);
      tracer.recordRpc(name);
      for (const [key, value] of Object.entries(attributes)) tracer.recordBinary(key, String(value));
      tracer.recordAnnotation(new Annotation.ClientSend());
      tracer.recordAnnotation(new Annotation.ClientRecv());
    });
    if (number % 500 === 499) while (logger.queue.length > 0 || sending > 0) await pause(10);
  }
}
while (logger.queue.length > 0 || sending > 0) await pause(10);
for (const failure of failures) console.error(failure);
console.log(JSON.stringify({ second: 0, ids }));
