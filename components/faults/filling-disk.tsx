import { Button } from '#components/marks/button.tsx';
import { risksHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { DemoDto, FaultRequest } from '#lib/status/demo-schema.ts';

/** A fault that announces itself: the disk of one member fills. */
export const FillingDisk = ({
  demo: { groups, faults },
  act,
  onClose,
}: {
  demo: DemoDto;
  act: (fault: FaultRequest) => void;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const filling = faults.find(({ kind }) => kind === 'disk-fill');
  const node = filling?.node ?? groups.flatMap(({ members }) => members).find(({ alive }) => alive)?.node;
  if (node === undefined) return null;
  return (
    <>
      <h3 className="mb-2 font-head">{t('ui.faults.limit')}</h3>
      <div className="mb-2 flex flex-wrap items-center gap-x-4 gap-y-2">
        <Button disabled={filling !== undefined} onClick={() => act({ kind: 'disk-fill', node })}>
          {t('ui.faults.disk-fill', { node })}
        </Button>
        {filling !== undefined && (
          <Link href={risksHref()} className="quiet" onClick={onClose}>
            {t('ui.faults.watch-risks')}
          </Link>
        )}
      </div>
      <p className="note mb-4">{t('ui.faults.expect-disk-fill')}</p>
    </>
  );
};
