import { useTranslations } from '#components/translations.tsx';
import { ALL } from '#lib/dashboards/choices.ts';
import { visible } from '#lib/messages/visible.ts';

/** The values that a snippet of a dashboard opens. @param variables as the query of a URL */
export const SnippetVariables = ({ variables }: { variables: string }) => {
  const t = useTranslations();
  const query = new URLSearchParams(variables);
  const textOf = (value: string): string => (value === ALL ? t('embed.all-values') : value || '–');
  const parts = [...new Set(query.keys())].map(
    (param) => `${param.replace(/^var-/, '$')}: ${query.getAll(param).map(textOf).join(', ')}`,
  );
  return parts.length > 0 && <p className="note col-span-2 wrap-anywhere">{visible(parts.join(' · '))}</p>;
};
