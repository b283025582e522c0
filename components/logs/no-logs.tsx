import { Headline } from '#components/shell/headline.tsx';
import { Snippets } from '#components/shell/snippets.tsx';
import { useBaseUrl } from '#components/shell/use-base-url.ts';
import { useTranslations } from '#components/translations.tsx';

/** What to enter in an application or an agent, so that it sends its log here. */
const linesFor = (base: string) =>
  [
    [
      'traces.send-otel',
      `export OTEL_EXPORTER_OTLP_ENDPOINT=${base}\nexport OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf\nexport OTEL_LOGS_EXPORTER=otlp`,
    ],
    ['logs.send-loki', `${base}/loki/api/v1/push`],
    [
      'traces.send-try',
      `curl ${base}/loki/api/v1/push -H 'content-type: application/json' -d '{"streams": [
  {"stream": {"service_name": "terminal"}, "values": [["'$(date +%s)000000000'", "hello"]]}
]}'`,
    ],
  ] as const;

/** Shown until the first line arrives. */
export const NoLogs = () => {
  const t = useTranslations();
  return (
    <>
      <Headline>{t('logs.none-yet')}</Headline>
      <p className="lede mt-1 mb-5">{t('logs.none-yet-lede')}</p>
      <Snippets snippets={linesFor(useBaseUrl())} />
    </>
  );
};
