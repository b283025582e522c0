import { Marked } from '#components/marks/glyphs.tsx';
import { useHostNames } from '#components/services/use-host-names.ts';
import { hasNodes, useSnapshot } from '#components/shell/live.ts';
import { Pending } from '#components/shell/opening.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { placeOf } from '#lib/model/clusters/place.ts';
import { listed } from '#lib/model/strings/listed.ts';
import { titleKey } from '#lib/model/titles.ts';
import { address } from '#lib/view/api.ts';

const MAX_LISTED = 10;

/** Reports the entries of `hosts` in the configuration file that name no known host. */
export const UnusedTitles = () => {
  const t = useTranslations();
  const snapshot = useSnapshot();
  const hostName = useHostNames();
  const { data, isLoading } = useJson(address('/api/titles'));
  const inFile = data?.inFile ?? [];
  const unused = new Set(inFile.flatMap(({ kind, id }) => (kind === 'host' ? id : [])));
  for (const node of unused.size === 0 ? [] : snapshot.nodes.values())
    for (const name of [placeOf(node).host, hostName(node)]) unused.delete(titleKey('host', name ?? ''));
  if (isLoading || (unused.size > 0 && !hasNodes(snapshot))) return <Pending />;
  if (unused.size === 0) return null;
  return (
    <p className="mb-4" data-testid="unused-titles">
      <Marked
        glyph="suspect"
        ink="whitespace-normal text-suspect-ink"
        word={t('titles.unused', { ids: listed([...unused], MAX_LISTED) })}
      />
    </p>
  );
};
