/** Sends spans with OpenTelemetry's SDK: `otel.mjs EXPORTER URL TRACES SPANS gzip|none`. Prints the ids of the traces. */
import { SpanStatusCode, trace, ROOT_CONTEXT } from '@opentelemetry/api';
import { resourceFromAttributes } from '@opentelemetry/resources';

import { spanAt } from './spans.mjs';

const [exporterName, url, traces, spans, compression] = process.argv.slice(2);
const sdk = await import('@opentelemetry/sdk-trace').catch(() => import('@opentelemetry/sdk-trace-base'));
const Provider = sdk.TracerProvider ?? sdk.BasicTracerProvider;
const packages = {
  http: ['exporter-trace-otlp-http', 'OTLPTraceExporter'],
  proto: ['exporter-trace-otlp-proto', 'OTLPTraceExporter'],
  grpc: ['exporter-trace-otlp-grpc', 'OTLPTraceExporter'],
  zipkin: ['exporter-zipkin', 'ZipkinExporter'],
};
const [folder, name] = packages[exporterName];
const exporters = await import(`@opentelemetry/${folder}`);
const exporter = new (exporters[name] ?? exporters.default[name])({ url, compression });

/** Versions 2 and 3 take it in different forms. */
const processor = new sdk.BatchSpanProcessor(sdk.TracerProvider === undefined ? exporter : { exporter }, {
  maxQueueSize: 4096,
  maxExportBatchSize: 512,
});
const provider = new Provider({
  resource: resourceFromAttributes({ 'service.name': `Sender ${exporterName}`, 'host.name': 'node-1' }),
  spanProcessors: [processor],
});
const tracer = provider.getTracer('items', '1.0.0');
const second = Math.floor(Date.now() / 1000) - 60;
const ids = [];
for (let each = 0; each < Number(traces); each += 1) {
  let context = ROOT_CONTEXT;
  for (let number = 0; number < Number(spans); number += 1) {
    const { name, kind, start, end, attributes, isFailed, hasEvent } = spanAt(number, second);
    const span = tracer.startSpan(name, { kind, startTime: start, attributes }, context);
    if (number === 0) {
      context = trace.setSpan(ROOT_CONTEXT, span);
      ids.push(span.spanContext().traceId);
    }
    if (hasEvent) span.addEvent('retry', {}, start);
    if (isFailed) span.setStatus({ code: SpanStatusCode.ERROR, message: 'no answer' });
    span.end(end);
    if (number % 2000 === 1999) await provider.forceFlush(); // the queue would drop what doesn't fit
  }
  await provider.forceFlush();
}
await provider.shutdown();
console.log(JSON.stringify({ second, ids }));
