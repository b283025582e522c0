import { useState } from 'react';
import { toast } from 'sonner';
import useSWR from 'swr';

import { ForEditors } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Failure, showFailure } from '#components/shell/failure.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import type { PreviewDto, RuleDraftDto, RuleExampleDto } from '#lib/alerting/rules/api/schema.ts';
import { directionOf } from '#lib/model/rules/comparison.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { request } from '#lib/view/client/http.ts';

const MAX_OFFERED = 4;

/** A value just past the threshold of a rule. */
const valuePast = (draft: RuleDraftDto): number => {
  const { comparison, unit } = quantityOf(draft);
  if (comparison === null || !Number.isFinite(comparison.threshold)) return 1;
  const { op, threshold } = comparison;
  const step =
    ['', 'none', 'entries'].includes(unit) && Number.isInteger(threshold)
      ? 1
      : Math.abs(threshold) / 100 || 0.01;
  return threshold + step * (op === '!=' ? 1 : op.endsWith('=') ? 0 : directionOf(op));
};

const readMessage = async ([, body]: [string, RuleExampleDto]) => {
  const message = await request('post /api/rules/message', { body });
  const { receivers } = await request('post /api/routing/preview', { body: { alerts: [message.labels] } });
  return { ...message, receivers: receivers.slice(0, MAX_OFFERED).map(({ name }) => name) };
};

/** The message of a draft for its worst series, which can be sent as a test. */
export const MessagePreview = ({ draft, series }: { draft: RuleDraftDto; series: PreviewDto['now'] }) => {
  const t = useTranslations();
  const [isSending, setSending] = useState(false);
  const [first] = series;
  const current = first === undefined || first.state === 'quiet' ? null : first.value;
  const { name, expr, labels, annotations } = draft;
  const example = useDebounced({
    name,
    expr,
    labels,
    annotations,
    series: { labels: first?.labels ?? {}, value: current ?? valuePast(draft) },
  });
  const { data, error } = useSWR<Awaited<ReturnType<typeof readMessage>>, Error>(
    ['rule-message', example],
    readMessage,
    { keepPreviousData: true },
  );
  const send = (receiver: string): void => {
    setSending(true);
    void request('post /api/rules/message/test', { body: { ...example, receiver } })
      .then((tested) =>
        tested.ok
          ? toast(t('builder.test-sent', { name: receiver }))
          : showFailure(new Error(`${receiver}: ${tested.error}`)),
      )
      .catch(showFailure)
      .finally(() => setSending(false));
  };
  if (data === undefined || error !== undefined) return <Failure message={error?.message} />;
  return (
    <div className="min-w-0 border-t border-line pt-4">
      <SectionHead
        title={t('builder.message')}
        note={t(current === null ? 'builder.message-example' : 'builder.message-now')}
      />
      <div className="rounded-3 border border-line-2 p-3 wrap-anywhere" data-testid="rule-message">
        <p className="font-strong">{data.title}</p>
        <p className="whitespace-pre-line">{data.text}</p>
      </div>
      <ForEditors>
        <div className="mt-2 flex flex-wrap gap-2">
          {data.receivers.map((receiver) => (
            <Button key={receiver} disabled={isSending} onClick={() => send(receiver)}>
              {t('builder.send-test', { name: receiver })}
            </Button>
          ))}
        </div>
      </ForEditors>
    </div>
  );
};
