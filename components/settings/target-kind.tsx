import { useTranslations } from '#components/translations.tsx';
import { GENERAL_KINDS } from '#lib/model/targets/target-kinds.ts';

/** What a target is monitored as: a cluster of a known system, or one of the general kinds. */
export const TargetKind = ({ kind, system }: { kind: string; system: string | null }) => {
  const t = useTranslations();
  const general = GENERAL_KINDS.find((each) => each === kind);
  // A Redis may be a single server, and "Redis Cluster" is another system.
  if (kind.startsWith('redis')) return system ?? kind;
  return general === undefined
    ? t('ui.watch.kind.system', { system: system ?? kind })
    : t(`ui.watch.kind.${general}`);
};
