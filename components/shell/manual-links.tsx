import { withBasePath } from '#lib/model/base-path.ts';
import { helpHref } from '#lib/view/manual.ts';

const MENTION = /(?<=\s)(docs\/[\w/-]+\.md(?:#[\w-]+)?)/;

/** A message in which the files of the manual lead to Help. They open in a new tab, so that a form keeps its input. */
export const ManualLinks = ({ text }: { text: string }) =>
  text.split(MENTION).map((part, i) => {
    const href = i % 2 === 1 ? helpHref(part) : null;
    return href === null ? (
      part
    ) : (
      <a key={href} href={withBasePath(href)} target="_blank" rel="noreferrer" className="underline">
        {part}
      </a>
    );
  });
