import { useTranslations } from '#components/translations.tsx';
import { servesMetrics } from '#lib/model/targets/target-kinds.ts';

/** Whether the members of a cluster are also scraped. Shows nothing for other kinds of targets. */
export const KeepMetricsField = ({
  kind,
  value = false,
  onChange,
}: {
  kind: string;
  value: boolean | undefined;
  onChange: (isKept: boolean) => void;
}) => {
  const t = useTranslations();
  if (!servesMetrics(kind)) return null;
  return (
    <label className="flex items-center gap-2">
      <input type="checkbox" checked={value} onChange={({ target }) => onChange(target.checked)} />
      {t('ui.watch.keep-metrics')}
    </label>
  );
};
