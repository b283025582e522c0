import { Link } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

/** Says that alerts reach nobody: there is no receiver, or a route has one that can't send. Nothing while that is unknown. */
export const ReceiverNotice = ({
  className,
  movesPage = false,
}: {
  className: string;
  /** Whether it pushes down what follows it. */
  movesPage?: boolean;
}) => {
  const t = useTranslations();
  const { data, error } = useRead(address('/api/receivers'), 30_000);
  if (movesPage && data === undefined && error === undefined) return <Pending />;
  if (data?.silentRoutes === undefined) return null;
  const broken = new Set(
    data.silentRoutes.filter(({ leftOut }) => leftOut.length > 0).map(({ receiver }) => receiver),
  );
  if (broken.size === 0 && (data.receivers.length > 0 || data.forwardsAlerts === true)) return null;
  return (
    <p className={className} data-testid="receiver-notice">
      {broken.size > 0 ? (
        <span className="text-down-ink">{t('ui.receivers-broken', { names: [...broken].join(', ') })}</span>
      ) : (
        t('ui.receivers-missing')
      )}{' '}
      <Link href="/settings/notifications" className="underline">
        {t('ui.receivers-set-up')}
      </Link>
    </p>
  );
};
