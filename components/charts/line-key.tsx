import { valueText } from '#lib/view/format/number.ts';

import type { TimeLine } from './lines-of.ts';

/** The name and the last value of each line. */
export const LineKey = ({
  lines,
}: {
  /** `last` is the last value as text, if it has a unit. */
  lines: readonly (TimeLine & { readonly last?: string })[];
}) => (
  <ul className="mt-2 grid gap-x-6 text-12 [grid-template-columns:repeat(auto-fit,minmax(220px,1fr))]">
    {lines.map((line) => (
      <li key={line.name} className="flex min-w-0 items-center gap-1.5">
        <svg width="14" height="4" aria-hidden="true" className="flex-none">
          <path
            d="M0 2H14"
            stroke={line.colour}
            strokeWidth="2"
            {...(line.dashed ? { strokeDasharray: '4 2' } : {})}
          />
        </svg>
        <span className="font-mono wrap-anywhere">{line.name}</span>
        <b className="ml-auto whitespace-nowrap">{line.last ?? valueText(line.values.at(-1) ?? null)}</b>
      </li>
    ))}
  </ul>
);
