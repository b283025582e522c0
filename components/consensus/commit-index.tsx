import { useState } from 'react';

import { Fact } from '#components/marks/fact.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { grouped } from '#lib/view/format/number.ts';
import type { Ms } from '#lib/model/time.ts';

const RATE_OVER_MS = 10_000;

interface Appearance {
  readonly at: Ms;
  readonly index: bigint;
}

/** Entries committed per second, over the last ten seconds of snapshots on this page; null until there are two. */
const useCommitRate = (cluster: ClusterDto): number | null => {
  const [appearances, setAppearances] = useState<readonly Appearance[]>([]);
  const index = cluster.commit?.index ?? null;
  const at = Date.parse(cluster.at);
  // React allows setting state during rendering if it is derived from earlier renders.
  if (index !== null && appearances.at(-1)?.at !== at)
    setAppearances([
      ...appearances.filter((sight) => sight.at < at && sight.at >= at - RATE_OVER_MS),
      { at, index: BigInt(index) },
    ]);
  const [first] = appearances;
  const last = appearances.at(-1);
  if (first === undefined || last === undefined || last.at - first.at < 1000) return null;
  return (Number(last.index - first.index) * 1000) / (last.at - first.at);
};

const rateText = (rate: number): string =>
  rate < 10 ? String(Math.round(rate * 10) / 10) : String(Math.round(rate));

/** The commit index, how fast it advances, and when it last did. */
export const CommitIndex = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const at = Math.min(useNow(), Date.parse(cluster.at));
  const rate = useCommitRate(cluster);
  const { commit } = cluster;
  if (commit?.index == null) return null;
  const notes = [
    rate === null ? [] : t('consensus.rate', { rate: rateText(rate) }),
    commit.advancedAt === null
      ? []
      : t('consensus.ago', { agoMs: Math.max(0, at - Date.parse(commit.advancedAt)) }),
    commit.advancing === false ? t('ui.stalled') : [],
  ];
  return (
    <dl className="mb-5">
      <Fact label={t('ui.commit-index')}>
        <b className="mr-2 text-18" data-testid="commit">
          {grouped(commit.index)}
        </b>
        <span className="note">{notes.flat().join(', ')}</span>
      </Fact>
    </dl>
  );
};
