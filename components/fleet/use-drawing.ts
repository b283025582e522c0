import { useCallback, useMemo } from 'react';

import type { Paint } from '#components/charts/use-canvas.ts';
import { useTranslations } from '#components/translations.tsx';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { nameFitter } from '#lib/view/format/name-fitter.ts';
import type { Fleet } from '#lib/view/topology/fleet.ts';
import { hexagonAppearances } from '#lib/view/topology/hexagon-appearance.ts';
import type { Honeycomb } from '#lib/view/topology/honeycomb.ts';
import { isAbnormal } from '#lib/view/topology/appearance.ts';
import type { Colouring } from '#lib/view/topology/appearance.ts';

import { drawHoneycomb } from './draw-honeycomb.ts';
import { useCounts, usePlaceName } from './fleet-counts.ts';
import { useKept } from './use-kept.ts';

/** The number of abnormal nodes from which a place's name is emphasized. */
const LOUD_FROM = 3;

/**
 * Returns a function that draws the map. It changes only if the map would look different, so that updates of the nodes
 * rarely draw it again.
 * @param marked the hexagons that get a ring
 */
export const useDrawing = (
  honeycomb: Honeycomb,
  kind: Fleet['kind'],
  members: ReadonlyMap<string, NodeRowDto>,
  colouring: Colouring,
  marked: readonly string[],
): ((context: CanvasRenderingContext2D, paint: Paint) => void) => {
  const t = useTranslations();
  const countsText = useCounts();
  const placeName = usePlaceName(kind);
  const seen = hexagonAppearances(honeycomb, members, colouring);
  const appearances = useKept(
    seen,
    seen.map(({ appearance, isDown, abnormal }) => `${appearance} ${isDown} ${abnormal}`).join('\n'),
  );
  const heads = honeycomb.zones.map((zone) => ({
    title: zone.name === '' ? '' : t('ui.zone-named', { zone: zone.name }),
    note: countsText(
      zone.places.flatMap((place) => place.nodes),
      members,
    ),
  }));
  const zones = useKept(heads, JSON.stringify(heads));
  const highlighted = honeycomb.zones.flatMap((zone) =>
    zone.places.flatMap(({ id, nodes }) => {
      const abnormal = nodes.filter((node) => {
        const row = members.get(node);
        return row !== undefined && isAbnormal(row);
      });
      return abnormal.length >= LOUD_FROM ? [id] : [];
    }),
  );
  const loud = useKept(highlighted, highlighted.join('\n'));
  const ringed = useKept(marked, marked.join('\n'));
  const shorten = useMemo(() => nameFitter(honeycomb.captions.map(({ text }) => text)), [honeycomb]);

  return useCallback(
    (context: CanvasRenderingContext2D, paint: Paint): void =>
      drawHoneycomb(context, paint, honeycomb, {
        appearances,
        zones,
        captionText: ({ text }, fits) => placeName(shorten(text, (name) => fits(placeName(name)))),
        loud: new Set(loud),
        ringed,
      }),
    [honeycomb, appearances, shorten, loud, placeName, ringed, zones],
  );
};
