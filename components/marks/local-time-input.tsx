import { useId } from 'react';

/** A date and a time in the browser's time zone, which it names. Only for what is drawn after hydration. */
export const LocalTimeInput = (props: Omit<React.ComponentProps<'input'>, 'type'>) => {
  const zone = useId();
  return (
    <span className="flex min-w-0 flex-wrap items-center gap-x-2">
      <input aria-describedby={zone} {...props} type="datetime-local" />
      {/* Hidden, or it would become part of the name that a label around it gives. */}
      <span id={zone} className="note" aria-hidden>
        {new Intl.DateTimeFormat().resolvedOptions().timeZone}
      </span>
    </span>
  );
};
