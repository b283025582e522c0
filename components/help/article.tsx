import { compiler, RuleType } from 'markdown-to-jsx/react';
import type { Route } from 'next';
import Link from 'next/link';
import { Children } from 'react';

import { withBasePath } from '#lib/model/base-path.ts';
import { anchorOf, helpHref, linkTarget } from '#lib/view/manual.ts';
import type { ManualPage } from '#lib/view/manual.ts';

type InFile = Pick<ManualPage, 'file'>;

const Anchor = ({ file, href = '', children }: InFile & React.ComponentProps<'a'>) => {
  if (URL.canParse(href))
    return (
      <a href={href} rel="noreferrer">
        {children}
      </a>
    );
  const target = linkTarget(href, file);
  const own = helpHref(target);
  // The package has no source code to link to.
  if (own === null)
    return (
      <>
        {children} <small>({target} in the repository)</small>
      </>
    );
  if (/\.\w+$/.test(own)) return <a href={withBasePath(own)}>{children}</a>;
  return (
    <Link href={own as Route} prefetch={false}>
      {children}
    </Link>
  );
};

const Picture = ({ file, src, alt }: InFile & { src: string; alt: string }) => {
  const own = helpHref(linkTarget(src, file));
  // oxlint-disable-next-line next/no-img-element -- its size is unknown, and the optimizer is off
  return own === null ? alt : <img src={withBasePath(own)} alt={alt} />;
};

/** The empty corner of a table heads nothing. */
const HeadCell = (props: React.ComponentProps<'th'>) =>
  Children.toArray(props.children).some(Boolean) ? <th {...props} /> : <td {...props} />;

/** The manual is in English. Its text comes with the build, never from users. */
export const Article = ({ page: { file, markdown } }: { page: ManualPage }) => (
  <article className="manual" lang="en">
    {compiler(markdown, {
      wrapper: null,
      slugify: anchorOf,
      overrides: {
        a: { component: Anchor, props: { file } },
        img: { component: Picture, props: { file } },
        th: HeadCell,
        // They may scroll sideways, also by keyboard.
        pre: { props: { tabIndex: 0 } },
        table: { props: { tabIndex: 0 } },
      },
      renderRule: (next, node, _children, { key }) =>
        node.type === RuleType.codeBlock && node.lang === 'mermaid' ? (
          <details key={key}>
            <summary>Diagram, as Mermaid text</summary>
            {next()}
          </details>
        ) : (
          next()
        ),
    })}
  </article>
);
