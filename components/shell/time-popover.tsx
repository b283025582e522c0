import { Popover } from 'radix-ui';

import { useTranslations } from '#components/translations.tsx';

/** The panel below the button of the time field. */
export const TimePopover = ({
  open,
  onClose,
  button,
  children,
}: {
  open: boolean;
  onClose: () => void;
  button: HTMLElement;
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  return (
    <Popover.Root open={open} onOpenChange={(next) => !next && onClose()}>
      <Popover.Anchor virtualRef={{ current: button }} />
      <Popover.Portal>
        <Popover.Content
          className="time-pop"
          align="start"
          sideOffset={8}
          collisionPadding={12}
          aria-label={t('ui.time')}
          onInteractOutside={(event) => {
            if (event.target instanceof Node && button.contains(event.target)) event.preventDefault(); // its click closes
          }}
          onCloseAutoFocus={() => {
            if (document.activeElement === document.body) button.focus();
          }}
        >
          {children}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
};
