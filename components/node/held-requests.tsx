import { useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { NodeDto } from '#lib/status/schema.ts';
import { request } from '#lib/view/client/http.ts';

/** What Quorate isn't asking a node, why and until when. */
export const HeldRequests = ({ node: { id, clusters, failure, heldRequests = [] } }: { node: NodeDto }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const mayCheck = useRights().mayChange(clusters.map((cluster) => cluster.id));
  // Many healthy members lack some endpoint.
  const shown = heldRequests.filter(({ reason }) => reason !== 'absent' || failure !== undefined);
  if (shown.length === 0) return null;
  const check = (): void => void request('post /api/nodes/{node}/check-now', { node: id }).catch(showFailure);
  return (
    <div
      className="flex flex-wrap items-center gap-x-6 gap-y-2 border-t border-line-2 py-2.5"
      data-testid="held"
    >
      <ul className="note min-w-0 wrap-anywhere">
        {shown.map((each, i) => (
          <li key={i}>
            {t('ui.held', { request: each.request, from: clock(each.since), to: clock(each.until) })}{' '}
            {t('ui.held-reason', { reason: each.reason })}
          </li>
        ))}
      </ul>
      {mayCheck && <Button onClick={check}>{t('ui.check-now')}</Button>}
    </div>
  );
};
