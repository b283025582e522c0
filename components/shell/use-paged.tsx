import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';

const PAGE = 50;

/** The first rows of a list that has the worst first, and the button that adds the next ones. */
export const usePaged = <Row,>(rows: readonly Row[]): { shown: Row[]; more: React.ReactNode } => {
  const t = useTranslations();
  const [count, setCount] = useState(PAGE);
  return {
    shown: rows.slice(0, count),
    more: rows.length > count && (
      <Button className="mt-3" onClick={() => setCount(count + PAGE)}>
        {t('ui.show-more', { count: Math.min(PAGE, rows.length - count) })}
      </Button>
    ),
  };
};
