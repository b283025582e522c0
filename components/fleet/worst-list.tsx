import { memo, useMemo } from 'react';

import { Glyph, STATUS_INK } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { SuspicionTrack } from '#components/suspicion/gauges.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { writeSpan } from '#lib/messages/duration.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';
import { phiText } from '#lib/view/format/number.ts';
import type { Fleet } from '#lib/view/topology/fleet.ts';
import { worstOf } from '#lib/view/topology/worst.ts';

import { useHeld } from './use-held.ts';
import { useSettled } from './use-settled.ts';

const SHOWN = 20;

/** How long a node has been silent. */
const Silent = ({ node }: { node: NodeRowDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const now = useNow();
  if (node.state === 'unknown')
    return (
      <span className="text-ink-3">
        {['delayed', 'paused'].includes(node.failure?.kind ?? '') ? '?' : t('fleet.never')}
      </span>
    );
  if (now === 0) return null;
  if (node.silentSince === null)
    return <span className="text-ink-3">{node.state === 'down' ? '?' : t('fleet.on-time')}</span>;
  return <>{writeSpan(Math.max(0, now - Date.parse(node.silentSince)), lang)}</>;
};

interface RowProps {
  readonly node: NodeRowDto;
  readonly names: ReadonlyMap<string, string>;
  readonly places: ReadonlyMap<string, string>;
  /** Null: there is no such column. */
  readonly place: string | null;
  readonly isSelected: boolean;
  readonly onPoint: (node: string | null) => void;
}

const Row = memo(({ node, names, places, place, isSelected, onPoint }: RowProps) => (
  <tr
    className={`pick relative h-7 max-[720px]:h-11 ${isSelected ? 'picked' : ''}`}
    data-node={node.id}
    onPointerEnter={() => onPoint(node.id)}
    onPointerLeave={() => onPoint(null)}
  >
    <td className="max-w-0 pl-2.5">
      <span className={`st max-w-full ${node.status === 'up' ? '' : STATUS_INK[node.status]}`}>
        <Glyph name={node.status} size={11} />
        <Link
          href={nodeHref(node.id)}
          prefetch={false}
          className="text-12 whitespace-normal wrap-anywhere font-normal after:absolute after:inset-0"
          onFocus={() => onPoint(node.id)}
          onBlur={() => onPoint(null)}
        >
          <ShortName kind="node" name={node.name} among={names} />
        </Link>
      </span>
    </td>
    {place !== null && (
      <td className="wrap text-12 text-ink-3">
        <ShortName kind="host" name={place} among={places} />
      </td>
    )}
    <td>
      <span className="flex items-center gap-2">
        <SuspicionTrack suspicion={suspicionOf(node)} className="h-1.5 w-8" />
        <span>{phiText(node.phi)}</span>
      </span>
    </td>
    <td className="num text-12">
      <Silent node={node} />
    </td>
  </tr>
));
Row.displayName = 'Row';

/** The worst nodes of a group, each with its suspicion. A row opens its node. */
export const WorstList = ({
  subject,
  members,
  fleet,
  selected,
  onPoint,
}: {
  /** Identifies the group and the time that the nodes belong to. */
  subject: string;
  members: ReadonlyMap<string, NodeRowDto>;
  fleet: Fleet;
  selected: string | null;
  onPoint: (node: string | null) => void;
}) => {
  const t = useTranslations();
  const [table, isHeld] = useHeld<HTMLTableElement>();
  const worst = useMemo(() => worstOf(members.values(), SHOWN).map((node) => node.id), [members]);
  const rows = useSettled(worst, isHeld, subject).flatMap((id) => members.get(id) ?? []);
  const placeOf = useMemo(
    () =>
      new Map(
        fleet.zones.flatMap((zone) =>
          zone.places.flatMap((place) => place.nodes.map((node) => [node, place.name] as const)),
        ),
      ),
    [fleet],
  );
  const names = useShortNames(
    Array.from(members.values(), ({ name }) => name),
    15,
    'node',
  );
  const places = useShortNames(
    fleet.zones.flatMap((zone) => zone.places.map(({ name }) => name)),
    6,
    'host',
  );
  // A run is named after its first node, which would only take room from the names.
  const hasPlaces = fleet.kind !== 'run';
  return (
    <section aria-labelledby="worst-first">
      <div className="head">
        <h2 id="worst-first">{t('fleet.worst')}</h2>
        <span className="note">
          {members.size > 0 &&
            t('fleet.some', { from: Math.min(1, rows.length), to: rows.length, count: members.size })}
        </span>
      </div>
      <table className="grid-table table-fixed" data-testid="worst" ref={table}>
        <colgroup>
          <col />
          {hasPlaces && <col className="w-13" />}
          <col className="w-20" />
          <col className="w-20" />
        </colgroup>
        <thead>
          <tr>
            <th scope="col" className="pl-2.5">
              {t('ui.node')}
            </th>
            {hasPlaces && <th scope="col">{t(`fleet.${fleet.kind}`)}</th>}
            <th scope="col" className="pr-0">
              {t('ui.phi-chart')}
            </th>
            <th scope="col" className="num whitespace-normal">
              {t('ui.silent')}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((node) => (
            <Row
              key={node.id}
              node={node}
              names={names}
              places={places}
              place={hasPlaces ? (placeOf.get(node.id) ?? '') : null}
              isSelected={node.id === selected}
              onPoint={onPoint}
            />
          ))}
        </tbody>
      </table>
    </section>
  );
};
