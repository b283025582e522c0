import { Glyph } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { AddressReportDto } from '#lib/targets/api/schema.ts';

import type { Probing } from './use-address-report.ts';

/** Unlike a state, it wraps: an address may be long. */
const Warning = ({ text, isDown = false }: { text: string; isDown?: boolean }) => (
  <span className={`st items-baseline whitespace-normal ${isDown ? 'text-down-ink' : 'text-suspect-ink'}`}>
    <Glyph name={isDown ? 'down' : 'suspect'} />
    <span className="min-w-0 wrap-anywhere">{text}</span>
  </span>
);

const Reason = ({ text }: { text: string }) => (
  <span className="font-mono text-12 wrap-anywhere text-ink-2">{text}</span>
);

/** Why an address can't be monitored as what it is. */
const Obstacle = ({
  report,
  hasUser,
  isEmpty,
}: {
  report: AddressReportDto;
  hasUser: boolean;
  isEmpty: boolean;
}) => {
  const t = useTranslations();
  const { address, status, error, missing, recognized, found } = report;
  const system = recognized?.system ?? null;
  if (missing !== undefined || system !== null) {
    const needsUser = missing?.what === 'login' && missing.form?.needsUser === true;
    const wanted = missing && t(`ui.watch.missing.${needsUser ? 'user' : missing.what}`);
    // That a server refuses a client without a user tells nothing.
    if (needsUser && !hasUser && system !== null)
      return <Warning text={t('ui.watch.needs-login', { system, address })} />;
    return (
      <>
        {system !== null && <Warning text={t('ui.watch.unread', { system, address })} />}
        {wanted !== undefined && <span className="text-suspect-ink">{wanted}</span>}
        <Reason text={missing?.reason ?? error ?? ''} />
      </>
    );
  }
  if (status === null && error !== null)
    return found.length === 0 ? (
      <>
        <Warning isDown text={t('ui.watch.nothing', { address })} />
        <pre className="well whitespace-pre-wrap">{error}</pre>
      </>
    ) : (
      <>
        <Warning text={t('ui.watch.only-open', { address })} />
        <Reason text={error} />
        <span className="note">{t('ui.watch.maybe-secured')}</span>
      </>
    );
  const isFailing = status !== null && status >= 400 && found[0]?.system == null && found[0]?.kind !== 'grpc';
  return (
    <>
      {isEmpty && <Warning text={t('ui.start.no-prometheus', { address })} />}
      {isFailing && <Warning text={t('ui.watch.status', { address, status })} />}
    </>
  );
};

/** What the probe of an address is doing, and what it has run into. */
export const ProbeStatus = ({
  seen: { report, error, isProbing },
  hasUser,
  isEmpty,
}: {
  seen: Probing;
  hasUser: boolean;
  /** Nothing was found that may be added here. */
  isEmpty: boolean;
}) => {
  const t = useTranslations();
  return (
    <div role="status" className="grid gap-1">
      {isProbing && <span className="note">{t('ui.watch.looking')}</span>}
      {error !== undefined && <span className="text-down-ink">{error.message}</span>}
      {report !== undefined && <Obstacle report={report} hasUser={hasUser} isEmpty={isEmpty} />}
      {report?.isUnverified === true && report.error === null && (
        <span className="note">{t('ui.watch.unverified')}</span>
      )}
      {report?.monitoredAs !== undefined && (
        <span className="text-suspect-ink">{t('ui.watch.twice', { name: report.monitoredAs })}</span>
      )}
    </div>
  );
};
