import { useState, useSyncExternalStore } from 'react';

const never = () => (): void => undefined;

/** A browser may forbid storage. The draft then lasts as long as the page. */
const withStorage = <T>(use: (storage: Storage) => T): T | null => {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
};

/**
 * The changed fields of a form. They survive Back and a reload in this tab.
 * @param key names the form; null: it can't be edited
 */
export const useDraft = <Form extends object>(key: string | null, start: Form) => {
  const name = `draft ${key}`;
  const [found] = useState((): Partial<Form> | null =>
    withStorage((storage) => JSON.parse(storage.getItem(name) ?? 'null')),
  );
  const isHydrated = useSyncExternalStore(
    never,
    () => true,
    () => false,
  );
  const [changes, setChanges] = useState<Partial<Form> | null>(null);
  const restored = isHydrated ? found : null;
  return {
    form: key === null ? start : { ...start, ...(changes ?? restored) },
    isRestored: restored !== null,
    set: (form: Form): void => {
      const changed: Partial<Form> = {};
      for (const field in form)
        if (JSON.stringify(form[field]) !== JSON.stringify(start[field])) changed[field] = form[field];
      withStorage((storage) => storage.setItem(name, JSON.stringify(changed)));
      setChanges(changed);
    },
    /** Call it once the form is saved. */
    forget: (): void => void withStorage((storage) => storage.removeItem(name)),
  };
};
