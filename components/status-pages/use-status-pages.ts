import { useJson } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';

/** All status pages and their notices; undefined until both are loaded. */
export const useStatusPages = () => {
  const pages = useJson(address('/api/status-pages'));
  const notices = useJson(address('/api/status-notices'));
  return {
    data: pages.data && notices.data && { ...pages.data, ...notices.data },
    error: pages.error ?? notices.error,
    refresh: (): Promise<unknown> => Promise.all([pages.mutate(), notices.mutate()]),
  };
};
