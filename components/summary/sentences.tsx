import { ShortName } from '#components/marks/short-name.tsx';
import { hostHref, nodeHref, serviceHref, topologyHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import type { SummaryDto } from '#lib/events/api/schema.ts';
import { visible } from '#lib/messages/visible.ts';
import type { Text } from '#lib/model/text.ts';

import { useNames } from './use-names.ts';

/** Its `text` is shown until the page is interactive. */
type Sentence = Text & { readonly text?: string };
export type Subject = SummaryDto['subjects'][number];

/** The parameters of messages that hold names, and of what. */
const NAMED: Readonly<Record<string, Subject['kind']>> = {
  name: 'cluster',
  names: 'cluster',
  cluster: 'cluster',
  dependency: 'cluster',
  node: 'node',
  nodes: 'node',
  others: 'node',
  links: 'node',
  from: 'node',
  to: 'node',
  service: 'service',
  services: 'service',
};
/** Stands for a name while its sentence is translated. Searching for the name would also find words such as "a". */
const PLACEHOLDER = /⟦(\d+⟧[,.，。]?)/;

const HREFS: Partial<Record<Subject['kind'], (id: string) => string>> = {
  node: nodeHref,
  host: hostHref,
  service: serviceHref,
};

export const SubjectName = ({
  subject: { kind, id, name },
  isLink,
}: {
  subject: Subject;
  isLink: boolean;
}) => {
  const names = useNames();
  const short = <ShortName name={visible(name)} among={names} />;
  return isLink ? (
    <Link href={(HREFS[kind] ?? topologyHref)(id)} className="quiet inline-block max-w-full">
      {short}
    </Link>
  ) : (
    <span className="inline-block max-w-full">{short}</span>
  );
};

/**
 * Sentences with short names.
 * @param onMore called with the kind of names whose count was chosen. Without it, names are no links
 */
export const Sentences = ({
  texts,
  subjects = [],
  onMore,
}: {
  texts: readonly Sentence[];
  subjects?: readonly Subject[];
  onMore?: (kind: Subject['kind']) => void;
}) => {
  const t = useTranslations();
  const write = useText();
  const between = useBetween();
  const { nodes, clusters } = useSnapshot();
  const pieces: React.ReactNode[] = [];
  const pieceOf = (name: string, kind: Subject['kind']): React.ReactNode => {
    if (onMore !== undefined && /^\+\d+$/.test(name))
      return (
        <button type="button" className="quiet" onClick={() => onMore(kind)}>
          {t('trouble.more', { count: Number(name) })}
        </button>
      );
    const found =
      subjects.find((each) => each.kind === kind && each.name === name) ??
      (kind === 'node' ? nodes.get(name) : clusters.find((each) => kind === 'cluster' && each.name === name));
    return found && <SubjectName subject={{ kind, id: found.id, name }} isLink={onMore !== undefined} />;
  };
  const marked = ({ code, params, text = '' }: Sentence): string => {
    const entries = Object.entries(params).map(([param, value]) => {
      const host = subjects.find(({ kind, name }) => kind === 'host' && value === `host ${name}`);
      if (host !== undefined && onMore !== undefined)
        return [param, `host ⟦${pieces.push(<SubjectName subject={host} isLink />) - 1}⟧`];
      const kind = NAMED[param];
      if (kind === undefined || typeof value !== 'string') return [param, value];
      const parts = value.split(/(, | → )/).map((part) => {
        const piece = pieceOf(part, kind);
        return piece === undefined ? part : `⟦${pieces.push(piece) - 1}⟧`;
      });
      return [param, parts.join('')];
    });
    return write({ code, params: Object.fromEntries(entries), text });
  };
  return texts
    .map(marked)
    .join(between)
    .split(PLACEHOLDER)
    .map((part, i) => {
      if (i % 2 === 0) return part;
      // Punctuation after a name must not begin a line.
      const [index, punctuation] = part.split('⟧');
      return (
        <span key={i} className="inline-block max-w-full">
          {pieces[Number(index)] ?? `⟦${index}⟧`}
          {punctuation}
        </span>
      );
    });
};
