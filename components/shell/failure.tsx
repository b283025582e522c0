import { useState } from 'react';
import { toast } from 'sonner';

import { ManualLinks } from './manual-links.tsx';
import { useTranslations } from '#components/translations.tsx';
import { messageOf } from '#lib/model/message-of.ts';

/** Shows the error of a click that has no place of its own for it. */
export const showFailure = (cause: unknown): void => void toast.error(messageOf(cause));

/** An error message beside what caused it; nothing if there is none. */
export const Failure = ({
  message,
  className = '',
}: {
  message: string | null | undefined;
  className?: string;
}) =>
  message == null ? null : (
    <p role="alert" className={`text-down-ink ${className}`}>
      <ManualLinks text={message} />
    </p>
  );

/** Shown instead of a page whose data couldn't be loaded. */
export const PageFailure = ({ error }: { error: Error }) => {
  const t = useTranslations();
  return (
    <div role="alert">
      <h1 className="verdict">{t('ui.failed')}</h1>
      <pre className="well mt-3">{error.message}</pre>
    </div>
  );
};

/** Shown in place of a page that is loading, or whose data couldn't be loaded. The children outline the page. */
export const Loading = ({ error, children }: { error: Error | undefined; children: React.ReactNode }) => {
  const t = useTranslations();
  if (error !== undefined) return <PageFailure error={error} />;
  return (
    <div role="status" aria-label={t('ui.loading')} className="grid gap-5">
      {children}
    </div>
  );
};

/** Shown in place of a chart that is loading, or whose data couldn't be loaded. */
export const LoadingChart = ({ error, className }: { error: Error | undefined; className: string }) =>
  error === undefined ? (
    <div className={`skeleton ${className}`} />
  ) : (
    <pre className="well" role="alert">
      {error.message}
    </pre>
  );

/** Submits a form and keeps its error. It stays busy after a success, because the form then closes. */
export const useSubmit = (work: () => Promise<void>) => {
  const [error, setError] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const submit = (event: Pick<Event, 'preventDefault'>): void => {
    event.preventDefault(); // an action would reset the fields after an error
    if (isBusy) return;
    setBusy(true);
    setError(null);
    work().catch((cause: unknown) => {
      setError(messageOf(cause));
      setBusy(false);
    });
  };
  return { error, isBusy, submit };
};
