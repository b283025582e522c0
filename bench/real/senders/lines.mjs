/** Logs lines with the usual libraries: `lines.mjs CLIENT URL SERVICE LINES`. */
import { setTimeout as pause } from 'node:timers/promises';

const [client, url, service, lines] = process.argv.slice(2);
const textOf = (number) => `line ${number} of ä€😀 "quoted"`;
/** Lines that are written at once, so that no queue overflows. */
const BURST = 500;

/** Each returns how to write a line, and how to send all that were written. */
const clients = {
  pino: async () => {
    const [{ pino }, { pinoLoki }] = await Promise.all([import('pino'), import('pino-loki')]);
    const stream = pinoLoki({
      host: url,
      labels: { service_name: service },
      batching: { interval: 0.1, maxBufferSize: 0 },
    });
    const logger = pino({}, stream);
    return {
      write: (number) => logger.info({ number }, textOf(number)),
      flush: () => pause(150),
      close: () => pause(500), // its stream ends before everything is sent
    };
  },
  winston: async (isJson = false) => {
    const [{ default: winston }, { default: Loki }] = await Promise.all([
      import('winston'),
      import('winston-loki'),
    ]);
    const transport = new Loki({
      host: url,
      labels: { service_name: service },
      json: isJson,
      interval: 1,
      replaceTimestamp: false,
      onConnectionError: (cause) => console.error(String(cause)),
    });
    const logger = winston.createLogger({ transports: [transport] });
    return {
      write: (number) => logger.info(textOf(number), { number }),
      flush: () => transport.flush(),
      close: () => transport.flush(),
    };
  },
  'winston-json': () => clients.winston(true),
  otel: async (folder = 'exporter-logs-otlp-http') => {
    const [sdk, { resourceFromAttributes }, exporters] = await Promise.all([
      import('@opentelemetry/sdk-logs'),
      import('@opentelemetry/resources'),
      import(`@opentelemetry/${folder}`),
    ]);
    const exporter = new (exporters.OTLPLogExporter ?? exporters.default.OTLPLogExporter)({ url });
    const processor = new sdk.BatchLogRecordProcessor({ exporter });
    const provider = new sdk.LoggerProvider({
      resource: resourceFromAttributes({ 'service.name': service }),
      processors: [processor],
    });
    const logger = provider.getLogger('lines');
    return {
      write: (number) => logger.emit({ severityNumber: 9, body: textOf(number), attributes: { number } }),
      flush: () => provider.forceFlush(),
      close: () => provider.shutdown(),
    };
  },
  'otel-proto': () => clients.otel('exporter-logs-otlp-proto'),
};

const { write, flush, close } = await clients[client]();
for (let number = 0; number < Number(lines); number += 1) {
  write(number);
  if (number % BURST === BURST - 1) await flush();
}
await flush();
await close();
process.exit(0);
