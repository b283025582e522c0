import { useCallback } from 'react';

import { SectionHead } from '#components/marks/section-head.tsx';
import { useJson } from '#components/shell/read.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { Failure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { NodeThen } from './node-then.tsx';
import { ShortLines } from './short-lines.tsx';

const BEFORE_MS = 60_000;
const AFTER_MS = 5000;
const LINES = 6;
/** Lines of the moment may still arrive. */
const REFRESH_MS = 5000;

/** A node at the time of a failure: its state, its log lines then, and what other nodes said about it. */
export const NodeMoment = ({ node, at }: { node: string; at: string }) => {
  const t = useTranslations();
  const name = useSnapshot().nodes.get(node)?.name ?? node;
  const instant = Date.parse(at);
  // SWR restarts its timer for each new function, and this renders with each snapshot.
  const refreshInterval = useCallback(
    () => (serverNow() - instant < 12 * REFRESH_MS ? REFRESH_MS : 0),
    [instant],
  );
  const { data, error } = useJson(
    address('/api/nodes/{node}/signals', {
      node,
      from: new Date(instant - BEFORE_MS).toISOString(),
      to: new Date(instant + AFTER_MS).toISOString(),
      limit: LINES,
    }),
    { refreshInterval },
  );
  return (
    <aside className="grid min-w-0 content-start gap-4" data-testid="node-moment">
      <NodeThen node={node} at={at} />
      {data === undefined && <Failure message={error?.message} />}
      {data !== undefined && (
        <>
          <section>
            <SectionHead title={t('logs.lines-of', { name })} />
            {data.lines.length === 0 ? (
              <p className="text-ink-3">{t('logs.silent', { name })}</p>
            ) : (
              <ShortLines lines={data.lines} />
            )}
          </section>
          {data.aboutIt.length > 0 && (
            <section>
              <SectionHead title={t('logs.about', { name })} />
              <ShortLines lines={data.aboutIt} hasNode />
            </section>
          )}
        </>
      )}
    </aside>
  );
};
