import { useState } from 'react';

import { Fact } from '#components/marks/fact.tsx';
import { QuorumPips } from '#components/marks/pips.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { grouped } from '#lib/view/format/number.ts';
import type { Ms } from '#lib/model/time.ts';

const RATE_OVER_MS = 10_000;
const VALUE = 'mt-0.5 flex items-center gap-2.5 whitespace-nowrap';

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

/** The page's two key numbers: how many failures the cluster tolerates, and its commit index. */
export const KeyFacts = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const now = useNow();
  const rate = useCommitRate(cluster);
  const { quorum, commit } = cluster;
  return (
    <dl className="flex flex-wrap gap-x-9 gap-y-2">
      {quorum !== null && (
        <Fact label={t('ui.survives')} className={VALUE}>
          <span className="text-18 font-head">
            {cluster.verdict.level === 'unknown' ? (
              '?'
            ) : quorum.margin.optimistic < 0 ? (
              t('ui.tolerates-none')
            ) : (
              <Tolerance quorum={quorum} />
            )}
          </span>
          <QuorumPips voters={cluster.summary.voters} quorum={quorum} />
          {cluster.verdict.level !== 'unknown' && quorum.margin.optimistic < 0 && (
            <Tolerance quorum={quorum} />
          )}
        </Fact>
      )}
      {commit !== null && commit.index !== null && (
        <Fact label={t('ui.commit')} className={VALUE}>
          <b className="text-18 font-head" data-testid="commit">
            {grouped(commit.index)}
          </b>
          <span className="text-ink-3">
            {[
              ...(rate === null ? [] : [t('consensus.rate', { rate: rateText(rate) })]),
              ...(commit.advancedAt === null
                ? []
                : [
                    t('consensus.ago', {
                      agoMs: Math.max(
                        0,
                        Math.min(now, Date.parse(cluster.at)) - Date.parse(commit.advancedAt),
                      ),
                    }),
                  ]),
              ...(commit.advancing === false ? [t('ui.stalled')] : []),
            ].join(', ')}
          </span>
        </Fact>
      )}
    </dl>
  );
};
