import { useIncidents } from '#components/incidents/use-incidents.ts';
import { incidentHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useTranslations } from '#components/translations.tsx';

import { OwnAlerts } from './own-alerts.tsx';
import type { Subject } from '#components/profile/use-profile.ts';

/** Beside the headline of a node or a cluster: its open incident, its alerts, and the children. */
export const HeadButtons = ({
  of,
  incident,
  children,
}: {
  of: Subject;
  incident: string | undefined;
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  return (
    <div className="relative flex max-lg:min-w-36 flex-wrap gap-2 empty:hidden lg:pt-0.5">
      {useIncidents() === undefined && <Pending />}
      {incident !== undefined && (
        <Link href={incidentHref(incident)} className="btn">
          {t('incidents.one', { id: incident })}
        </Link>
      )}
      <OwnAlerts of={of} />
      {children}
    </div>
  );
};
