import { Runbooks } from '#components/alerts/runbooks.tsx';

export const metadata = { title: 'Runbooks' };

export default function RunbooksRoute() {
  return <Runbooks />;
}
