import { StopAnswer } from '#components/maintenance/answer.tsx';
import { useStopAnswer } from '#components/maintenance/use-current.ts';
import { SideCard } from '#components/marks/side-card.tsx';
import { StatusMark } from '#components/marks/state.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { SuspicionBar } from '#components/suspicion/gauges.tsx';
import { useTranslations } from '#components/translations.tsx';
import { placeOf } from '#lib/model/clusters/place.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';
import { NO_SELECTION } from '#lib/view/selection.ts';
import { PLACE_KINDS } from '#lib/view/topology/groups.ts';

/** A node that is selected on a map: its suspicion, and what its loss would do. */
export const NodeCard = ({ node, onClose }: { node: NodeRowDto; onClose: () => void }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  const isGone = useInstant().isPast || node.state === 'down';
  const current = useStopAnswer({ ...NO_SELECTION, node: isGone ? [] : [node.id] });
  const places = PLACE_KINDS.flatMap((kind) => {
    const name = placeOf(node)[kind];
    return name === undefined ? [] : t(`place.${kind}`, { name });
  });
  return (
    <SideCard label={node.title ?? node.name} onClose={onClose}>
      <p className="flex flex-wrap items-center gap-x-2">
        <StatusMark status={node.status} />
        <span className="note">{[since(node.since), ...places].join(' · ')}</span>
      </p>
      <SuspicionBar suspicion={suspicionOf(node, now)} />
      {node.flags.includes('withheld') && (
        <p className="text-suspect-ink">{t('ui.node.withheld', { node: node.name })}</p>
      )}
      {current !== null && <StopAnswer current={current} />}
      <Link href={nodeHref(node.id)} className="btn justify-self-start">
        {t('ui.open-node')}
      </Link>
    </SideCard>
  );
};
