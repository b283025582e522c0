import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';

const PAGE = 50;

/** How many rows to show of a list that has the worst first, and the button that adds the next ones. */
export const usePaged = (): { limit: number; moreOf: (total: number) => React.ReactNode } => {
  const t = useTranslations();
  const [limit, setLimit] = useState(PAGE);
  return {
    limit,
    moreOf: (total) =>
      total > limit && (
        <Button className="mt-3" onClick={() => setLimit(limit + PAGE)}>
          {t('ui.show-more', { count: Math.min(PAGE, total - limit) })}
        </Button>
      ),
  };
};
