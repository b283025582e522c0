import { X } from 'lucide-react';

import { useTranslations } from '#components/translations.tsx';

import { Button } from './button.tsx';

/** What a selection on a map opens beside it. */
export const SideCard = ({
  label,
  title = label,
  className = '',
  onClose,
  children,
}: {
  label: string;
  title?: React.ReactNode;
  className?: string;
  onClose: () => void;
  children: React.ReactNode;
}) => (
  <section
    aria-label={label}
    data-testid="side-panel"
    className={`grid min-w-0 grid-cols-1 content-start gap-3 rounded-3 border border-line-2 bg-(--ground) p-4 pt-2.5 ${className}`}
  >
    <div className="flex items-center gap-2">
      <h2 className="min-w-0 text-14 font-head">{title}</h2>
      <Button className="ghost -mr-2 ml-auto" aria-label={useTranslations()('ui.close')} onClick={onClose}>
        <X size={14} aria-hidden="true" />
      </Button>
    </div>
    {children}
  </section>
);
