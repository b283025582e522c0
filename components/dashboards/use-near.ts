import { useEffect, useRef, useState } from 'react';

/** Whether an element is near the visible part of the page, so that long pages read only what is visible. */
export const useNear = <E extends HTMLElement>(): readonly [React.RefObject<E | null>, boolean] => {
  const element = useRef<E>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    if (element.current === null) return;
    const observer = new IntersectionObserver((entries) => setNear(entries.at(-1)?.isIntersecting ?? false), {
      rootMargin: '600px',
    });
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return [element, isNear];
};
