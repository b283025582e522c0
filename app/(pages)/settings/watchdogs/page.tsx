import { Watchdogs } from '#components/settings/watchdogs.tsx';
import { CanaryAge } from '#components/shell/canary.tsx';

export const metadata = { title: 'Watchdogs' };

export default function WatchdogsPage() {
  return (
    <>
      <Watchdogs />
      <CanaryAge />
    </>
  );
}
