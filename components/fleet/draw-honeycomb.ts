import { fitted } from '#components/charts/fitted.ts';
import type { Paint } from '#components/charts/use-canvas.ts';
import type { HexagonAppearance } from '#lib/view/topology/hexagon-appearance.ts';
import type { Caption, Hexagon, Honeycomb } from '#lib/view/topology/honeycomb.ts';
import type { Appearance } from '#lib/view/topology/appearance.ts';

interface Style {
  readonly fill: string | null;
  readonly stroke: string | null;
  readonly width: number;
  readonly isDashed: boolean;
  /** The color of crosses and numbers on the fill. */
  readonly ink: string;
  readonly hasCross: boolean;
}

const plain = { stroke: null, width: 0, isDashed: false, hasCross: false } as const;
const edged = { stroke: '--phi-edge', width: 0.75, isDashed: false, hasCross: false } as const;
const outline = { fill: null, isDashed: false, hasCross: false, width: 1.5, ink: '--ink' } as const;

/** How each appearance is drawn. Only abnormal nodes have saturated colors. Nodes that are down have a cross. */
export const APPEARANCE_STYLES: Readonly<Record<Appearance, Style>> = {
  'phi-0': { ...edged, width: 0.5, fill: '--phi-0', ink: '--on-phi-0' },
  'phi-1': { ...edged, fill: '--phi-1', ink: '--on-phi-1' },
  'phi-2': { ...plain, fill: '--phi-2', ink: '--on-phi-2' },
  'phi-3': { ...plain, fill: '--phi-3', ink: '--on-phi-3' },
  'phi-4': { ...plain, fill: '--phi-4', ink: '--on-phi-4', hasCross: true },
  up: { ...edged, width: 0.5, fill: '--phi-0', ink: '--on-phi-0' },
  suspect: { ...plain, fill: '--st-suspect', ink: '--on-suspect' },
  down: { ...plain, fill: '--st-down', ink: '--on-down', hasCross: true },
  critical: { ...plain, fill: '--st-down', ink: '--on-down' },
  'cut-off': { ...outline, stroke: '--st-down' },
  recovering: { ...outline, stroke: '--st-ok' },
  degraded: { ...outline, stroke: '--st-suspect' },
  maintenance: { ...outline, stroke: '--st-maint' },
  unheard: { ...outline, stroke: '--st-unknown', width: 1.25, isDashed: true },
};

const DASH = [2.5, 1.6];

/** The corners of a pointy-top hexagon. */
export const corners = (x: number, y: number, radius: number): readonly (readonly [number, number])[] =>
  Array.from({ length: 6 }, (_, i) => {
    const angle = (Math.PI / 3) * i - Math.PI / 2;
    return [x + radius * Math.cos(angle), y + radius * Math.sin(angle)] as const;
  });

const trace = (path: Path2D, { x, y, radius }: Pick<Hexagon, 'x' | 'y' | 'radius'>, inset = 0): void => {
  corners(x, y, radius - inset).forEach(([cornerX, cornerY], i) =>
    i === 0 ? path.moveTo(cornerX, cornerY) : path.lineTo(cornerX, cornerY),
  );
  path.closePath();
};

/** Draws all hexagons of one appearance as a single path, so that a thousand of them need only a few fills. */
const drawAppearance = (
  context: CanvasRenderingContext2D,
  appearance: Appearance,
  hexagons: readonly Hexagon[],
  paint: Paint,
): void => {
  const style = APPEARANCE_STYLES[appearance];
  const path = new Path2D();
  for (const hexagon of hexagons) trace(path, hexagon, style.fill === null ? style.width / 2 : 0);
  if (style.fill !== null) {
    context.fillStyle = paint(style.fill);
    context.fill(path);
  }
  if (style.stroke !== null) {
    context.strokeStyle = paint(style.stroke);
    context.lineWidth = style.width;
    context.setLineDash(style.isDashed ? DASH : []);
    context.stroke(path);
    context.setLineDash([]);
  }
};

/** Draws a cross on a hexagon that is down. */
const drawCross = (context: CanvasRenderingContext2D, { x, y, radius }: Hexagon, ink: string): void => {
  const arm = Math.min(6, radius * 0.31);
  context.strokeStyle = ink;
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(x - arm, y - arm);
  context.lineTo(x + arm, y + arm);
  context.moveTo(x + arm, y - arm);
  context.lineTo(x - arm, y + arm);
  context.stroke();
};

const ring = (context: CanvasRenderingContext2D, hexagon: Hexagon, paint: Paint): void => {
  const path = new Path2D();
  trace(path, hexagon);
  context.strokeStyle = paint('--ground');
  context.lineWidth = 4;
  context.stroke(path);
  context.strokeStyle = paint('--ink');
  context.lineWidth = 2;
  context.stroke(path);
};

interface Marks {
  readonly appearances: readonly HexagonAppearance[];
  readonly zones: readonly { readonly title: string; readonly note: string }[];
  readonly captionText: (caption: Caption, fits: (text: string) => boolean) => string;
  /** Places with emphasized names, because they contain abnormal nodes. */
  readonly loud: ReadonlySet<string>;
  readonly ringed: readonly string[];
}

/** Draws the whole map: names and counts of zones, names of places, and hexagons. */
export const drawHoneycomb = (
  context: CanvasRenderingContext2D,
  paint: Paint,
  { zones, captions, hexagons, width }: Honeycomb,
  marks: Marks,
): void => {
  const font = (weight: number, size: number): void => {
    context.font = `${weight} ${size}px ${paint('--font-sans')}`;
  };
  context.textBaseline = 'middle';
  zones.forEach(({ y }, i) => {
    const { title = '', note = '' } = marks.zones[i] ?? {};
    font(600, 12);
    context.fillStyle = paint('--ink');
    context.fillText(title, 0, y);
    const indent = title === '' ? 0 : context.measureText(title).width + 14;
    font(400, 12);
    context.fillStyle = paint('--ink-2');
    context.fillText(fitted(context, note, width - indent), indent, y);
  });
  for (const caption of captions) {
    const isLoud = marks.loud.has(caption.id);
    font(isLoud ? 600 : 400, 11);
    context.fillStyle = paint(isLoud ? '--ink' : '--ink-3');
    const room = caption.width - 4;
    const text = marks.captionText(caption, (each) => context.measureText(each).width <= room);
    context.fillText(fitted(context, text, room), caption.x + 1, caption.y);
    if (isLoud) context.fillRect(caption.x, caption.y + 7.5, room, 1.5);
  }
  const byAppearance = new Map<Appearance, Hexagon[]>();
  hexagons.forEach((hexagon, i) => {
    const appearance = marks.appearances[i]?.appearance ?? 'unheard';
    const same = byAppearance.get(appearance);
    if (same === undefined) byAppearance.set(appearance, [hexagon]);
    else same.push(hexagon);
  });
  for (const [appearance, same] of byAppearance) drawAppearance(context, appearance, same, paint);
  context.textAlign = 'center';
  hexagons.forEach((hexagon, i) => {
    const seen = marks.appearances[i];
    if (seen === undefined) return;
    const ink = paint(APPEARANCE_STYLES[seen.appearance].ink);
    // A number is useful only for several nodes. For one node, the color is enough.
    if (seen.abnormal > 1) {
      font(600, 12);
      context.fillStyle = ink;
      context.fillText(String(seen.abnormal), hexagon.x, hexagon.y + 0.5);
    } else if (seen.isDown) drawCross(context, hexagon, ink);
  });
  context.textAlign = 'left';
  for (const hexagon of hexagons) if (marks.ringed.includes(hexagon.id)) ring(context, hexagon, paint);
};
