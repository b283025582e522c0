/** The files of the repository that Help shows as pages. */
export const MANUAL_PAGES = ['docs/**/*.md', 'CHANGELOG.md'];

/** A page of the manual. */
export interface ManualPage {
  /** Its path in the repository. */
  readonly file: string;
  readonly title: string;
  readonly markdown: string;
}

/** The path and anchor in the repository that a relative link in a file leads to. */
export const linkTarget = (link: string, file: string): string => {
  const { pathname, hash } = new URL(link, `file:///${file}`);
  return pathname.slice(1) + hash;
};

/** Where Help has a file of the repository, which may have an anchor; null: it is no part of the manual. */
export const helpHref = (target: string): string | null => {
  const [file = '', anchor = ''] = target.split(/(?=#)/);
  if (file === 'CHANGELOG.md') return `/help/changelog${anchor}`;
  if (!file.startsWith('docs/')) return null;
  return file.replace('docs', '/help').replace(/(?:\/README)?\.md$|\/$/, '') + anchor;
};

/** The anchor that GitHub gives to a heading, so that links work in both places. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');

export interface Chapter {
  readonly title: string;
  readonly pages: readonly { readonly title: string; readonly href: string }[];
}

/** The headings of the index, each with the pages that it links to. */
export const chaptersOf = ({ file, markdown }: ManualPage): Chapter[] =>
  markdown
    .split(/^## /m)
    .slice(1)
    .map((section) => ({
      title: section.slice(0, section.indexOf('\n')),
      pages: [...section.matchAll(/\[([^\]]+)\]\(([\w./-]+\.md)\)/g)].flatMap(([, title = '', link = '']) => {
        const href = helpHref(linkTarget(link, file));
        return href === null ? [] : { title, href };
      }),
    }));
