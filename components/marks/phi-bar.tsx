import { shownState } from '#lib/model/clusters/shown.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';
import type { NodeAppearance } from '#lib/view/topology/appearance.ts';

const SUSPECT_AT = 3;
/** The bar extends beyond the down limit, so that exceeding it is visible. */
const BEYOND = 1.4;
const FILLS: Partial<Record<ShownState, string>> = {
  down: 'var(--st-down)',
  suspect: 'var(--st-suspect)',
  maintenance: 'var(--st-maint)',
};

/** The φ of a node as a bar, with marks at the suspect limit and the down limit. */
export const PhiBar = ({ node, width = 50 }: { node: NodeAppearance; width?: number }) => {
  const { phi, downLimit } = node;
  const top = BEYOND * (downLimit ?? 2 * SUSPECT_AT);
  const x = (phi: number): number => (width * Math.min(phi, top)) / top;
  const fill = FILLS[shownState(node)] ?? 'var(--st-ok)';
  return (
    <svg width={width} height="12" viewBox={`0 0 ${width} 12`} aria-hidden="true" className="flex-none">
      <rect x=".5" y="3.5" width={width - 1} height="5" fill="none" stroke="var(--line-2)" />
      <rect y="3" width={x(phi ?? 0)} height="6" fill={fill} />
      <path d={`M${x(SUSPECT_AT)} 1v10`} stroke="var(--st-suspect)" />
      {downLimit !== null && <path d={`M${x(downLimit)} 0v12`} stroke="var(--threshold)" strokeWidth="1.5" />}
    </svg>
  );
};
