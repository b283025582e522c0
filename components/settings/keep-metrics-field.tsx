import { useTranslations } from '#components/translations.tsx';

/** Whether the members of a cluster are also scraped. */
export const KeepMetricsField = ({
  value = false,
  onChange,
}: {
  value: boolean | undefined;
  onChange: (isKept: boolean) => void;
}) => {
  const t = useTranslations();
  return (
    <label className="flex items-center gap-2">
      <input type="checkbox" checked={value} onChange={({ target }) => onChange(target.checked)} />
      {t('ui.watch.keep-metrics')}
    </label>
  );
};
