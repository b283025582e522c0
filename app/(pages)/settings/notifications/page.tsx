import { Receivers } from '#components/settings/receivers.tsx';
import { receiverForms } from '#lib/pages/forms.ts';

export const metadata = { title: 'Notifications' };

export default async function NotificationsPage() {
  return <Receivers forms={await receiverForms()} />;
}
