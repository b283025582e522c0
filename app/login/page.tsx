import { Login } from '#components/accounts/login.tsx';
import { readProvider } from '#lib/pages/page.ts';

interface Props {
  readonly searchParams: Promise<Readonly<Record<string, string | readonly string[] | undefined>>>;
}

export default async function LoginPage({ searchParams }: Props) {
  const { to, failed } = await searchParams;
  return (
    <Login
      provider={await readProvider()}
      to={typeof to === 'string' ? to : '/'}
      hasFailed={failed !== undefined}
    />
  );
}
