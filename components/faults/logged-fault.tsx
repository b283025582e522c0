import { Button } from '#components/marks/button.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { DemoDto, FaultRequest } from '#lib/status/demo-schema.ts';

/** A fault whose cause is only in a log: a member finds its journal damaged, and exits. */
export const LoggedFault = ({
  demo: { groups, faults },
  act,
  onClose,
}: {
  demo: DemoDto;
  act: (fault: FaultRequest) => void;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const damage = faults.find(({ kind }) => kind === 'damage');
  const node = damage?.node ?? groups[0]?.members.findLast(({ alive }) => alive)?.node;
  if (node === undefined) return null;
  return (
    <>
      <h3 className="mb-2 font-head">{t('ui.faults.logged')}</h3>
      <div className="mb-2 flex flex-wrap items-center gap-x-4 gap-y-2">
        <Button disabled={damage !== undefined} onClick={() => act({ kind: 'damage', node })}>
          {t('ui.faults.damage', { node })}
        </Button>
        {damage !== undefined && (
          <Link href="/incidents" className="quiet" onClick={onClose}>
            {t('ui.faults.see-incident')}
          </Link>
        )}
      </div>
      <p className="note mb-4">{t('ui.faults.expect-damage')}</p>
    </>
  );
};
