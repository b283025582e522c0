import { Failure } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import type { ReceiverPreviewDto } from '#lib/alerting/receivers/api/schema.ts';
import { address } from '#lib/view/api.ts';

/** A test message as it would be sent, below its address. */
export const MessagePreview = ({ preview: { to, content } }: { preview: ReceiverPreviewDto }) => (
  <div className="min-w-0" data-testid="preview">
    <p className="mb-1 font-mono text-12 break-all text-ink-2">{to}</p>
    <pre className="well">{content}</pre>
  </div>
);

/** The same for a receiver that can't be edited. */
export const StoredPreview = ({ receiver }: { receiver: string }) => {
  const { data, error } = useJson(address('/api/receivers/{receiver}/preview', { receiver }));
  if (data !== undefined) return <MessagePreview preview={data} />;
  return error === undefined ? <div className="skeleton h-24" /> : <Failure message={error.message} />;
};
