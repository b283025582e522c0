import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { TableHead } from '#components/marks/table-head.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { defaultIntervalMs } from '#lib/model/targets/suggested-interval.ts';
import { formatTargetUrl } from '#lib/model/targets/target-url.ts';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

import { WatchAddress } from './add-address.tsx';
import { DuplicateCheckButton, EditTargetButton } from './edit-target-button.tsx';
import { RemoveTargetButton } from './remove-target-button.tsx';
import { TargetKind } from './target-kind.tsx';

/** Targets that were added here and not in a configuration file. Read-only if the page shows a past time. */
export const OwnTargets = ({ onChange }: { onChange: () => void }) => {
  const t = useTranslations();
  const { since } = useTimes();
  const isReadOnly = useIsReadOnly();
  const { data, isLoading, refresh } = useRead(address('/api/targets'));
  const changed = (): void => {
    refresh();
    onChange();
  };
  const pause = (target: string, isPaused: boolean): void => {
    request('put /api/targets/{target}', { target, body: { isPaused } }).then(changed, showFailure);
  };
  const targets = data?.targets ?? [];
  if (isReadOnly && targets.length === 0) return null;
  return (
    <section className="mb-6 grid gap-6 border-b border-line-2 pb-6 lg:grid-cols-[minmax(280px,420px)_1fr]">
      {!isReadOnly && (
        <div>
          <SectionHead title={t('ui.watch.add')} />
          <WatchAddress onAdded={changed} names={targets.map(({ name }) => name)} />
        </div>
      )}
      {isLoading && <Pending />}
      {targets.length > 0 && (
        <div className="scroll-x">
          <SectionHead title={t('ui.watch.own')} note={t('ui.watch.own-note')} />
          <table className="grid-table">
            <TableHead
              columns={[
                'hosts.part-of',
                'ui.address',
                ['ui.watch.kind', 'max-sm:hidden'],
                ['ui.watch.since', 'num max-sm:hidden'],
              ]}
              action={isReadOnly ? undefined : 'ui.watch.remove'}
            />
            <tbody>
              {targets.map((target) => {
                const {
                  id,
                  name,
                  title = name,
                  address,
                  kind,
                  system,
                  addedAt,
                  targetCount,
                  error,
                  isPaused,
                } = target;
                const intervalMs = target.intervalMs ?? defaultIntervalMs(kind);
                return (
                  <tr key={id} data-own-target={address}>
                    <td className="wrap wrap-anywhere">
                      {title}
                      {isPaused && <span className="note ml-2">{t('ui.watch.paused')}</span>}
                      {title !== name && <span className="note block">{name}</span>}
                    </td>
                    <td className="wrap font-mono text-12 wrap-anywhere">
                      {formatTargetUrl(target)}
                      {error !== null && <p className="text-down-ink">{error}</p>}
                    </td>
                    <td className="max-sm:hidden">
                      {intervalMs === null ? (
                        <TargetKind kind={kind} system={system} form={target.form} />
                      ) : (
                        t('ui.watch.kind-every', { kind, intervalMs })
                      )}
                      {targetCount !== null && (
                        <span className="note ml-2">{t('ui.scrapers', { count: targetCount })}</span>
                      )}
                    </td>
                    <td className="num text-ink-2 max-sm:hidden">{since(addedAt)}</td>
                    {!isReadOnly && (
                      <td className="num">
                        <span className="inline-flex gap-2 max-xl:flex-col max-xl:py-2">
                          <EditTargetButton target={target} onSaved={changed} />
                          <DuplicateCheckButton target={target} onSaved={changed} />
                          <Button onClick={() => pause(id, !isPaused)}>
                            {t(isPaused ? 'ui.watch.resume' : 'ui.watch.pause')}
                          </Button>
                          <RemoveTargetButton
                            target={target}
                            isLast={targets.every((other) => other.id === id || other.name !== name)}
                            onChange={changed}
                          />
                        </span>
                      </td>
                    )}
                  </tr>
                );
              })}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
};
