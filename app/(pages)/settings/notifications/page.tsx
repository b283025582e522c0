import { Receivers } from '#components/settings/receivers.tsx';
import { receiverForms } from '#lib/alerting/receivers/api/receivers.ts';

export const metadata = { title: 'Notifications' };

export default function NotificationsPage() {
  return <Receivers forms={receiverForms} />;
}
