import { message } from '#lib/messages/message.ts';
import { isLoopback, placeOf } from '#lib/model/clusters/place.ts';
import type { Place } from '#lib/model/clusters/place.ts';
import { PLACE_LABELS } from '#lib/model/clusters/failure-domain.ts';
import type { Ms } from '#lib/model/time.ts';

import type { EvaluatorOptions } from '../nodes/node-evaluator.ts';
import { locate } from './hosts.ts';
import type { Aliases, HostedNode, Location, Locations } from './hosts.ts';

/** Also the time that names get to resolve after a start. */
const RECORD_MS: Ms = 3000;

/** A node that is only known by its name says nothing about a host, unless others run there. */
const placeIn = ({ node, host, rack, zone }: Location): Place => {
  const isKnown = host.isLabelled || host.nodes.length > 1 || host.name !== node.id.toLowerCase();
  return { host: isKnown && !isLoopback(host.name) ? host.name : undefined, rack, zone };
};

/**
 * Knows where the nodes of a monitor run, and records it in the event log if their own labels don't say so.
 * @param aliases its maps are replaced when they change
 */
export const createLocator = (
  {
    registry: { nodes, groups },
    output,
    versions,
  }: Pick<EvaluatorOptions, 'registry' | 'output' | 'versions'>,
  aliases: () => Aliases,
) => {
  let known: (Aliases & { readonly locations: Locations }) | null = null;
  let recorded: Locations | null = null;
  let recordedAt: Ms | null = null;

  const hosted = (): HostedNode[] => [
    ...nodes.values().map(({ runtime: { plan }, groups: own }) => ({
      ...plan,
      isCheck: [...own].every((group) => group.plan.system === 'heartbeats'),
    })),
    // These are only known by their series.
    ...groups
      .values()
      .flatMap(({ plan }) => plan.members)
      .filter(({ node }) => !nodes.has(node))
      .map(({ node, address, labels }) => ({ id: node, name: node, address, labels, isCheck: false })),
  ];
  const locations = (): Locations => {
    const now = aliases();
    if (known?.resolved !== now.resolved || known.nodenames !== now.nodenames)
      known = { ...now, locations: locate(hosted(), now) };
    return known.locations;
  };

  return {
    locations,
    /** Call it after each new plan. */
    outdate: (): void => void (known = null),
    /** Call it regularly. @param at monotonic */
    record: (at: Ms): void => {
      recordedAt ??= at;
      if (at - recordedAt < RECORD_MS) return;
      recordedAt = at;
      if (locations() === recorded) return;
      recorded = locations();
      for (const [id, location] of recorded) {
        const status = output.projection().nodes.get(id);
        if (status === undefined) continue;
        const before = placeOf(status);
        const place = placeIn(location);
        if (PLACE_LABELS.every((kind) => before[kind] === place[kind])) continue;
        const entries = Object.entries(place).flatMap(([kind, name]) =>
          name === undefined ? [] : [[kind, name]],
        );
        const title = message('node.located', { node: status.name, host: location.host.name });
        output.emitNode('node.flag', 'info', id, title, { place: Object.fromEntries(entries) });
        versions.touch(`n:${id}`);
      }
    },
  };
};
