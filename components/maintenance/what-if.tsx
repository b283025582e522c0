import { useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { SideCard } from '#components/marks/side-card.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { NodeSelection, SelectorKind } from '#lib/model/clusters/selection.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { NO_SELECTION, toggled } from '#lib/view/selection.ts';

import { StopAnswer } from './answer.tsx';
import { MaintenanceButton } from './begin.tsx';
import { SelectionField } from './selection-field.tsx';
import { useStopAnswer } from './use-current.ts';

/** What is selected on a cluster's map to see what its stop would do. Closed for a past time. */
export const useWhatIf = () => {
  const { isPast } = useInstant();
  const [chosen, select] = useState<NodeSelection | null>(null);
  const selection = isPast ? null : chosen;
  const current = useStopAnswer(selection ?? NO_SELECTION);
  return {
    /** Null: it is closed. */
    selection,
    select,
    current,
    /** Including those of the selected places. */
    nodes: current?.data?.nodes ?? selection?.node ?? [],
    /** Opens it if it is closed. */
    toggle: (kind: SelectorKind, name: string) => select(toggled(selection ?? NO_SELECTION, kind, name)),
  };
};

type WhatIf = ReturnType<typeof useWhatIf>;

/** Opens and closes the question, which starts with the selected `node`. */
export const WhatIfButton = ({
  whatIf: { selection, select },
  node,
}: {
  whatIf: WhatIf;
  node: string | undefined;
}) => {
  const t = useTranslations();
  if (useInstant().isPast) return null;
  const initial = { ...NO_SELECTION, node: node === undefined ? [] : [node] };
  return (
    <Button
      aria-expanded={selection !== null}
      className={selection === null ? '' : 'primary'}
      onClick={() => select(selection === null ? initial : null)}
    >
      {t('stop.title')}
    </Button>
  );
};

export const WhatIfPanel = ({
  whatIf: { selection, select, current },
  cluster,
  children,
}: {
  whatIf: WhatIf;
  cluster: ClusterDto;
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const { mayChange } = useRights();
  if (selection === null) return null;
  const among = cluster.members.map(({ node }) => node);
  return (
    <SideCard label={t('stop.title')} onClose={() => select(null)}>
      <p className="note">{t('stop.hint')}</p>
      <SelectionField {...{ among, selection }} onChange={select} />
      {current !== null && <StopAnswer current={current} />}
      {current !== null && mayChange([cluster.id]) && (
        <div>
          <MaintenanceButton among={among} initial={selection} />
        </div>
      )}
      {children}
    </SideCard>
  );
};
