import { StatusPages } from '#components/status-pages/status-pages.tsx';

export const metadata = { title: 'Status pages' };

export default function StatusPagesPage() {
  return <StatusPages />;
}
