import { Receivers } from '#components/settings/receivers.tsx';
import { receiverForms } from '#lib/pages/forms.ts';

export const metadata = { title: 'Notifications' };

export default function NotificationsPage() {
  return <Receivers forms={receiverForms} />;
}
