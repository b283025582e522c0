import { usePathname } from 'next/navigation';
import { useEffect, useState } from 'react';

/** After this long, what has loaded is shown even if a part above it hasn't. `globals.css` has the same limit. */
const MAX_WAIT_MS = 3000;
const LOADING = '.skeleton, [data-pending]';

/** Stands in for a part that is loading, and may turn out to be empty. */
export const Pending = () => <span hidden data-pending="" />;

/**
 * Whether parts of a page are still loading for the first time. Meanwhile, `globals.css` hides what follows them, so
 * that nothing moves while people read it or reach for it.
 */
export const useIsOpening = (main: React.RefObject<HTMLElement | null>): boolean => {
  const path = usePathname();
  const [opened, setOpened] = useState<string | null>(null);
  useEffect(() => {
    const end = (): void => {
      observer.disconnect();
      setOpened(path);
    };
    const look = (): void => {
      if (main.current?.querySelector(LOADING) === null) end();
    };
    const observer = new MutationObserver(look);
    observer.observe(main.current ?? document, {
      subtree: true,
      childList: true,
      attributeFilter: ['data-pending'],
    });
    const [first, last] = [setTimeout(look), setTimeout(end, MAX_WAIT_MS)];
    return () => {
      observer.disconnect();
      clearTimeout(first);
      clearTimeout(last);
    };
  }, [main, path]);
  return opened !== path;
};
