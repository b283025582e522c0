import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { DemoDto, FaultRequest } from '#lib/status/demo-schema.ts';

/** Faults of many nodes at once: a zone, or the disks of a cluster. */
export const Outages = ({
  demo: { groups, services, faults },
  act,
}: {
  demo: DemoDto;
  act: (fault: FaultRequest) => void;
}) => {
  const t = useTranslations();
  const zones = Map.groupBy([...groups.flatMap(({ members }) => members), ...services], ({ zone }) => zone);
  const stalled = new Set(faults.flatMap(({ kind, node }) => (kind === 'disk-stall' ? node : [])));
  return (
    <>
      <h3 className="mb-2 font-head">{t('ui.faults.outage')}</h3>
      <div className="mb-2 flex flex-wrap gap-2">
        {[...zones].map(([zone, members]) => (
          <Button
            key={zone}
            className="danger"
            disabled={members.every(({ alive }) => !alive)}
            onClick={() => {
              for (const { node, alive } of members) if (alive) act({ kind: 'kill', node });
            }}
          >
            {t('ui.faults.zone', { zone })}
          </Button>
        ))}
        {groups.map(({ id, members }) => (
          <Button
            key={id}
            disabled={members.some(({ node }) => stalled.has(node))}
            onClick={() => act({ kind: 'disk-stall', node: members[0]?.node ?? '' })}
          >
            {t('ui.faults.disk-stall', { name: id })}
          </Button>
        ))}
      </div>
      <p className="note mb-4">{t('ui.faults.expect-outage')}</p>
    </>
  );
};
