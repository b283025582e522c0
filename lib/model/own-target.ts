/** The path, query and fragment of the page that a link asks for; `/` if it leads away from `origin`. */
export const ownTarget = (wanted: string, origin: string): string => {
  const url = URL.canParse(wanted, origin) ? new URL(wanted, origin) : null;
  // Browsers read `//name` as another host.
  return url?.href.startsWith(`${origin}/`) === true
    ? url.pathname.replace(/^\/+/, '/') + url.search + url.hash
    : '/';
};
