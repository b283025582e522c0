import { Button } from '#components/marks/button.tsx';
import { risksHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { DemoDto, FaultRequest } from '#lib/status/demo-schema.ts';

/** Faults that each show one thing: a limit that announces itself, and a cause that is only in a log. */
export const Lessons = ({
  demo: { groups, faults },
  act,
  onClose,
}: {
  demo: DemoDto;
  act: (fault: FaultRequest) => void;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const lessons = [
    {
      kind: 'disk-fill',
      member: groups.flatMap(({ members }) => members).find(({ alive }) => alive),
      title: t('ui.faults.limit'),
      href: risksHref(),
      link: t('ui.faults.watch-risks'),
    },
    {
      kind: 'damage',
      member: groups[0]?.members.findLast(({ alive }) => alive),
      title: t('ui.faults.logged'),
      href: '/incidents',
      link: t('ui.faults.see-incident'),
    },
  ] as const;
  return lessons.map(({ kind, member, title, href, link }) => {
    const fault = faults.find((each) => each.kind === kind);
    const node = fault?.node ?? member?.node;
    if (node === undefined) return null;
    return (
      <div key={kind}>
        <h3 className="mb-2 font-head">{title}</h3>
        <div className="mb-2 flex flex-wrap items-center gap-x-4 gap-y-2">
          <Button disabled={fault !== undefined} onClick={() => act({ kind, node })}>
            {t(`ui.faults.${kind}`, { node })}
          </Button>
          {fault !== undefined && (
            <Link href={href} className="quiet" onClick={onClose}>
              {link}
            </Link>
          )}
        </div>
        <p className="note mb-4">{t(`ui.faults.expect-${kind}`)}</p>
      </div>
    );
  });
};
