import { useEffect, useEffectEvent, useState } from 'react';

import { withAllMessages } from '#lib/messages/in-browser.ts';

import { showFailure } from './failure.tsx';

interface Openable {
  readonly open: boolean;
  readonly onClose: () => void;
}

/**
 * A dialog whose code is loaded when it first opens. If that fails, as while Quorate is unreachable, the page stays
 * and says so; `next/dynamic` would replace it with an error.
 */
export const onDemand = <Props extends Pick<Openable, 'onClose'>>(
  load: () => Promise<React.ComponentType<Props>>,
) =>
  function OnDemand(props: Props & Openable) {
    const [loaded, setLoaded] = useState<{ readonly Dialog: React.ComponentType<Props> } | null>(null);
    const fail = useEffectEvent((cause: unknown) => {
      showFailure(cause);
      props.onClose();
    });
    const isWanted = props.open && loaded === null;
    useEffect(() => {
      if (isWanted)
        withAllMessages(load()).then(
          (Dialog) => setLoaded({ Dialog }),
          (cause: unknown) => fail(cause),
        );
    }, [isWanted]);
    return loaded !== null && <loaded.Dialog {...props} />;
  };

/** For the frame, which every page loads. */
export const LazyOverlay = onDemand(async () => (await import('./dialog.tsx')).Overlay);
export const LazyPopover = onDemand(async () => (await import('./popover.tsx')).BarPopover);
