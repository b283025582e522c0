import { useState } from 'react';

/** A part of the rule form that is one click away. */
export const Fold = ({
  title,
  isNeeded,
  children,
}: {
  title: string;
  /** Opens it whenever this becomes true. Only the user closes it, so no field goes while it is typed in. */
  isNeeded: boolean;
  children: React.ReactNode;
}) => {
  const [isOpen, setOpen] = useState(isNeeded);
  const [wasNeeded, setWasNeeded] = useState(isNeeded);
  if (isNeeded !== wasNeeded) {
    setWasNeeded(isNeeded);
    if (isNeeded) setOpen(true);
  }
  return (
    <details
      className="border-t border-line"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary className="cursor-pointer py-2 text-ink-2 hover:text-ink">{title}</summary>
      {isOpen && <div className="grid grid-cols-1 gap-3 pb-4">{children}</div>}
    </details>
  );
};
