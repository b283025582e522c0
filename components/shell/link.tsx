import type { Route } from 'next';
import NextLink from 'next/link';
import { useSearchParams } from 'next/navigation';
import { useCallback } from 'react';

/** Returns a function that adds the page's time, the scrubber's range and wall mode to an internal URL. */
export const useHref = (): ((href: string) => Route) => {
  const params = useSearchParams();
  const at = params.get('at');
  const range = params.get('range');
  const wall = params.get('wall');
  return useCallback(
    (href) => {
      const [page = '', hash = ''] = href.split(/(?=#)/);
      const [path = '', search = ''] = page.split('?');
      const query = new URLSearchParams(search);
      for (const [name, value] of [
        ['at', at],
        ['range', range],
        ['wall', wall],
      ] as const)
        if (value !== null && !query.has(name)) query.set(name, value);
      const text = query.toString();
      return `${path}${text === '' ? '' : '?'}${text}${hash}` as Route; // a route with its query
    },
    [at, range, wall],
  );
};

type LinkProps = Omit<React.ComponentProps<typeof NextLink>, 'href'> & { readonly href: string };

/** An internal link that keeps the page's time. */
export const Link = ({ href, ...rest }: LinkProps) => <NextLink href={useHref()(href)} {...rest} />;
