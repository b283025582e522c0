import { useRights } from '#components/accounts/rights.tsx';
import { SilenceButton } from '#components/alerts/silence-button.tsx';
import { TargetButtons } from '#components/checks/target-buttons.tsx';
import { MoreButtons } from '#components/marks/more-buttons.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { NO_SELECTION } from '#lib/view/selection.ts';

import { MaintenanceButton } from './begin.tsx';
import { ForgetCluster, ForgetNode } from './forget.tsx';

/** The buttons beside a headline, for those who may change its clusters now. */
const Actions = ({ clusters, children }: { clusters: readonly string[]; children: React.ReactNode }) => {
  const { isPast } = useInstant();
  if (!useRights().mayChange(clusters) || isPast) return null;
  return children;
};

/** @param check the id of the check that the node stands for */
export const NodeActions = ({
  node: { id, state, clusters },
  check,
}: {
  node: NodeRowDto;
  check: string | undefined;
}) => {
  const t = useTranslations();
  return (
    <Actions clusters={clusters.map((cluster) => cluster.id)}>
      <MaintenanceButton among={[id]} initial={{ ...NO_SELECTION, node: [id] }} />
      {check !== undefined && <TargetButtons id={check} />}
      <MoreButtons>
        <SilenceButton alerts={[{ labels: { node: id } }]} label="silences.silence" />
        <DialogButton label={t('forget.title')} title={t('forget.title')} shape="pop">
          {() => <ForgetNode node={id} state={state} next="/nodes" />}
        </DialogButton>
      </MoreButtons>
    </Actions>
  );
};

export const ClusterActions = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  return (
    <Actions clusters={[cluster.id]}>
      <MaintenanceButton among={cluster.members.map(({ node }) => node)} initial={NO_SELECTION} />
      <MoreButtons>
        <TargetButtons id={cluster.id} />
        <SilenceButton alerts={[{ labels: { cluster: cluster.id } }]} label="silences.silence" />
        <DialogButton label={t('forget.title')} title={t('forget.title')} shape="drawer">
          {() => <ForgetCluster cluster={cluster} />}
        </DialogButton>
      </MoreButtons>
    </Actions>
  );
};
