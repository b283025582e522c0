import { Popover } from 'radix-ui';

/** A panel below a button of the top bar. */
export const BarPopover = ({
  open,
  onClose,
  button,
  ...content
}: Pick<Popover.PopoverContentProps, 'align' | 'aria-label' | 'className' | 'children'> & {
  open: boolean;
  onClose: () => void;
  button: HTMLElement;
}) => (
  <Popover.Root open={open} onOpenChange={(next) => !next && onClose()}>
    <Popover.Anchor virtualRef={{ current: button }} />
    <Popover.Portal>
      <Popover.Content
        {...content}
        sideOffset={8}
        collisionPadding={12}
        onInteractOutside={(event) => {
          if (event.target instanceof Node && button.contains(event.target)) event.preventDefault(); // its click closes
        }}
        onCloseAutoFocus={() => {
          if (document.activeElement === document.body) button.focus();
        }}
      />
    </Popover.Portal>
  </Popover.Root>
);
