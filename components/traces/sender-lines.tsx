import { Snippets } from '#components/shell/snippets.tsx';
import { useBaseUrl } from '#components/shell/use-base-url.ts';

/** What to enter in an application, so that it sends its spans here. */
const linesFor = (base: string) =>
  [
    [
      'traces.send-otel',
      `export OTEL_EXPORTER_OTLP_ENDPOINT=${base}\nexport OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf\nexport OTEL_SERVICE_NAME=my-service`,
    ],
    ['traces.send-zipkin', `${base}/api/v2/spans`],
    [
      'traces.send-try',
      `curl ${base}/api/v2/spans -H 'content-type: application/json' -d '[{
  "traceId": "'$(openssl rand -hex 16)'", "id": "'$(openssl rand -hex 8)'", "name": "hello",
  "timestamp": '$(date +%s)000000', "duration": 42000, "localEndpoint": {"serviceName": "terminal"}
}]'`,
    ],
  ] as const;

/** How applications send their spans here. */
export const SenderLines = () => <Snippets snippets={linesFor(useBaseUrl())} />;
