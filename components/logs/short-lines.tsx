import { logsHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTimes } from '#components/shell/use-times.ts';
import type { LogLineDto } from '#lib/logs/api/schema.ts';

import { LevelMark } from './level-mark.tsx';

const AROUND_MS = 30_000;

/** A few lines on another page. Each leads to its place in the log. */
export const ShortLines = ({
  lines,
  hasNode = false,
}: {
  lines: readonly LogLineDto[];
  hasNode?: boolean;
}) => {
  const { clock } = useTimes();
  const { nodes } = useSnapshot();
  return (
    <ol>
      {lines.map((line) => {
        const at = Date.parse(line.at);
        return (
          <li key={`${line.id} ${line.node}`} className="border-b border-line">
            <Link
              href={logsHref(line.node === null ? '' : `node:${line.node}`, {
                window: `${at - AROUND_MS}~${at + AROUND_MS}`,
                line: line.id,
              })}
              className="flex flex-wrap items-baseline gap-x-3 py-1 text-12"
            >
              <span className="text-ink-3">{clock(line.at)}</span>
              <LevelMark level={line.level} />
              {hasNode && (
                <b>{line.node === null ? line.service : (nodes.get(line.node)?.name ?? line.node)}</b>
              )}
              <span className="min-w-0 flex-1 basis-64 font-mono wrap-anywhere">{line.line}</span>
            </Link>
          </li>
        );
      })}
    </ol>
  );
};
