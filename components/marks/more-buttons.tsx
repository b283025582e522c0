import { Ellipsis } from 'lucide-react';
import { useRef, useState } from 'react';

import { useTranslations } from '#components/translations.tsx';

/** Buttons that are needed seldom, behind one. They stay mounted while hidden, since they hold their dialogs. */
export const MoreButtons = ({ children }: { children: React.ReactNode }) => {
  const [isOpen, setOpen] = useState(false);
  const trigger = useRef<HTMLButtonElement>(null);
  /** A dialog returns the focus to where it was, which mustn't be a hidden button. */
  const close = (): void => {
    if (isOpen) trigger.current?.focus();
    setOpen(false);
  };
  return (
    <div role="presentation" className="lg:relative" onKeyDown={({ key }) => key === 'Escape' && close()}>
      <button
        ref={trigger}
        type="button"
        className="btn"
        aria-label={useTranslations()('cluster.more')}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Ellipsis size={14} aria-hidden="true" />
      </button>
      <div role="presentation" hidden={!isOpen} onClick={close}>
        <div className="fixed inset-0 z-10" />
        <div className="absolute right-0 z-10 mt-1 grid min-w-36 rounded-3 bg-(--ground) p-1 shadow-(--shadow-pop) *:border-transparent">
          {children}
        </div>
      </div>
    </div>
  );
};
