import Markdown from 'markdown-to-jsx/react';

import { visible } from '#lib/messages/visible.ts';
import { markdownElement } from '#lib/view/markdown-element.ts';

const OPTIONS = {
  disableParsingRawHTML: true,
  createElement: markdownElement,
  forceBlock: true,
  overrides: {
    // The page has its own outline, and loads nothing from other sites.
    ...Object.fromEntries(
      [1, 2, 3, 4, 5, 6].map((level) => [
        `h${level}`,
        ({ children }: React.PropsWithChildren) => <p className="text-14 font-head text-ink">{children}</p>,
      ]),
    ),
    img: ({ alt }: { alt?: string }) => alt,
    a: { props: { className: 'quiet', rel: 'noreferrer' } },
  },
};

/** Markdown. HTML in it stays text. */
const TextContent = ({ text }: { text: string }) => (
  <div className="tile-text">
    <Markdown options={OPTIONS}>{visible(text.replaceAll('\r\n', '\n'))}</Markdown>
  </div>
);
export default TextContent;
