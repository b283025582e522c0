import { RisksPage } from '#components/risks/risks-page.tsx';

export const metadata = { title: 'Risks' };

export default function RisksRoute() {
  return <RisksPage />;
}
