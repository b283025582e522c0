import { useEffect } from 'react';

/** The question to ask before the user leaves the page; null if nothing would be lost. */
let question: string | null = null;

export const hasUnsaved = (): boolean => question !== null;

/** Whether the user may leave the page. Asks for confirmation if changes would be lost. */
export const mayLeave = (): boolean => question === null || window.confirm(question);

/**
 * While there are unsaved changes, asks for confirmation before links, shortcuts or closing the tab leave the page.
 * @param text the question; null if everything is saved
 */
export const useUnsaved = (text: string | null): void => {
  useEffect(() => {
    if (text === null) return;
    question = text;
    const onClick = (event: MouseEvent): void => {
      const link = event.target instanceof Element ? event.target.closest('a[href]') : null;
      const staysHere =
        link === null || link.getAttribute('target') === '_blank' || event.ctrlKey || event.metaKey;
      if (staysHere || mayLeave()) return;
      event.preventDefault();
      event.stopPropagation();
    };
    const onUnload = (event: BeforeUnloadEvent): void => event.preventDefault();
    document.addEventListener('click', onClick, true);
    addEventListener('beforeunload', onUnload);
    return () => {
      question = null;
      document.removeEventListener('click', onClick, true);
      removeEventListener('beforeunload', onUnload);
    };
  }, [text]);
};
