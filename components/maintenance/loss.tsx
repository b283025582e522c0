import { SideCard } from '#components/marks/side-card.tsx';
import { hostHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ColumnKind } from '#lib/model/clusters/fleet-grid.ts';
import { NO_SELECTION } from '#lib/view/selection.ts';

import { StopAnswer } from './answer.tsx';
import { useStopAnswer } from './use-current.ts';

/** What would happen if a zone, rack or host failed now. */
export const Loss = ({
  kind,
  name,
  ...card
}: {
  kind: ColumnKind;
  name: string;
  className?: string;
  onClose: () => void;
}) => {
  const label = useTranslations()('grid.loss', { place: `${kind} ${name}` });
  const link = (
    <Link href={hostHref(name)} className="quiet">
      {label}
    </Link>
  );
  return (
    <SideCard {...card} label={label} title={kind === 'host' ? link : label}>
      <StopAnswer current={useStopAnswer({ ...NO_SELECTION, [kind]: [name] })} />
    </SideCard>
  );
};
