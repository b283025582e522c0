import { Login } from '#components/accounts/login.tsx';
import { readIsLoginForProxies, readProvider, readReader } from '#lib/pages/page.ts';

interface Props {
  readonly searchParams: Promise<Readonly<Record<string, string | readonly string[] | undefined>>>;
}

export default async function LoginPage({ searchParams }: Props) {
  const { to, failed } = await searchParams;
  const { accounts, user } = await readReader();
  return (
    <Login
      provider={await readProvider()}
      wanted={typeof to === 'string' ? to : null}
      failed={failed === undefined ? null : String(failed)}
      hasSession={user !== null}
      isBecauseOfProxy={accounts && (await readIsLoginForProxies())}
    />
  );
}
