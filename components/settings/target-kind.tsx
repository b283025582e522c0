import { useTranslations } from '#components/translations.tsx';
import { GENERAL_KINDS } from '#lib/model/targets/target-kinds.ts';
import type { SystemForm } from '#lib/model/targets/system-form.ts';

/** What a target is monitored as: a cluster of a known system, or one of the general kinds. */
export const TargetKind = ({
  kind,
  system,
  form,
}: {
  kind: string;
  system: string | null;
  form?: SystemForm | undefined;
}) => {
  const t = useTranslations();
  const general = GENERAL_KINDS.find((each) => each === kind);
  if (form?.isNamedAsIs) return system ?? kind;
  return general === undefined
    ? t('ui.watch.kind.system', { system: system ?? kind })
    : t(`ui.watch.kind.${general}`);
};
