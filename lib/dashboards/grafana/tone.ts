import type { Tone } from '../style.ts';

const channelsOf = (colour: string): number[] => {
  if (!colour.startsWith('#')) return (colour.match(/[\d.]+/g) ?? []).map(Number);
  const digits = colour.length <= 5 ? colour.replace(/\w/g, '$&$&') : colour;
  return (digits.match(/\w\w/g) ?? []).map((pair) => Number.parseInt(pair, 16));
};

/** What one of Grafana's colours says: red, yellow and green by their names or their hues; others say nothing. */
export const toneOf = (colour: string): Tone => {
  if (colour.endsWith('red')) return 'critical';
  if (/(?:orange|yellow)$/.test(colour)) return 'warning';
  if (colour.endsWith('green')) return 'ok';
  const [red = 0, green = 0, blue = 0, alpha = 1] = channelsOf(colour);
  if (alpha === 0 || Math.max(red, green, blue) - Math.min(red, green, blue) < 30) return 'neutral';
  const hue = (Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue) * 180) / Math.PI;
  if (hue < -25 || hue > 165) return 'neutral';
  return hue < 15 ? 'critical' : hue < 70 ? 'warning' : 'ok';
};

const GRADIENTS: ReadonlyMap<string, Tone[]> = new Map([
  ['continuous-GrYlRd', ['ok', 'ok', 'warning', 'warning', 'critical']],
  ['continuous-RdYlGr', ['critical', 'warning', 'warning', 'ok', 'ok']],
  ['continuous-BlYlRd', ['neutral', 'neutral', 'warning', 'warning', 'critical']],
]);

/** The tones of one of Grafana's colour schemes, from the lowest value. None: it follows the thresholds. */
export const scaleOf = (mode: string, fixedColour: string): Tone[] => {
  if (mode === '' || mode === 'thresholds') return [];
  return GRADIENTS.get(mode) ?? [mode === 'fixed' || mode === 'shades' ? toneOf(fixedColour) : 'neutral'];
};
