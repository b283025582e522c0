import { Embeds } from '#components/embed/embeds-page.tsx';

export const metadata = { title: 'Embeds' };

export default function EmbedsPage() {
  return <Embeds />;
}
