import type { Tone } from '#lib/dashboards/style.ts';

export const FILLS: Readonly<Record<Tone, string>> = {
  ok: 'var(--st-ok)',
  warning: 'var(--st-suspect)',
  critical: 'var(--st-down)',
  neutral: 'var(--role-follower)',
};

/** The theme's six colours, then hues that are a golden angle apart. */
export const colourOf = (index: number): string =>
  index < 6 ? `var(--series-${index + 1})` : `oklch(0.64 0.13 ${(index * 137.5) % 360})`;
