import { useState } from 'react';

/** A section that is rendered only once the user opens it. */
export const Folded = ({ title, children }: { title: string; children: React.ReactNode }) => {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="border-t border-line" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="cursor-pointer py-2 font-head">{title}</summary>
      {isOpen && <div className="pb-4">{children}</div>}
    </details>
  );
};
