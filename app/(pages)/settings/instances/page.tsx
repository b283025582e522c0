import { InstancesHead } from '#components/settings/instances-head.tsx';
import { Replicas } from '#components/settings/replicas.tsx';
import { Observers } from '#components/settings/observers.tsx';
import { SiteSettings } from '#components/sites/site-settings.tsx';

export const metadata = { title: 'Instances' };

export default function InstancesPage() {
  return (
    <>
      <InstancesHead />

      <Replicas />

      <Observers />

      <SiteSettings />
    </>
  );
}
