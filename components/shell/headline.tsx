import { Children } from 'react';

import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';

import { useInstant } from './instant.tsx';
import { useIsolated } from './lost-connection.tsx';
import { useStoppedAt } from './use-now.ts';
import { WholeNames } from './whole-names.tsx';

/**
 * The first sentence of a page. While the connection is lost, or Quorate itself has no network, it is introduced as
 * the last known state.
 */
export const Headline = ({ className = '', children }: { className?: string; children: React.ReactNode }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const isIsolated = useIsolated() !== null;
  const isLastKnown = useStoppedAt() !== null || (isIsolated && !isPast);
  return (
    <h1 className={`verdict ${className}`} data-testid="verdict">
      {isLastKnown && t('ui.last-known-state')}
      {Children.map(children, (child) => (typeof child === 'string' ? <WholeNames text={child} /> : child))}
    </h1>
  );
};

/** The headline beside its glyph. What explains it comes below. */
export const Lead = ({
  glyph,
  headline,
  className = '',
  children,
}: {
  glyph: GlyphName;
  headline: React.ReactNode;
  className?: string;
  children?: React.ReactNode;
}) => (
  <div className={`grid grid-cols-[26px_minmax(0,1fr)] items-start gap-x-1.5 ${className}`}>
    <span className="pt-1.5 max-[720px]:pt-0.5">
      <Glyph name={glyph} size={20} />
    </span>
    <Headline>{headline}</Headline>
    {children}
  </div>
);
