import { checkHref, clusterHref, hostHref, nodeHref, serviceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import {
  useBetween,
  useNameOf,
  useTextWithNames,
  useTranslations,
  WithinCluster,
} from '#components/translations.tsx';
import type { SummaryDto } from '#lib/events/api/schema.ts';
import { isolated } from '#lib/messages/visible.ts';
import type { Text } from '#lib/model/text.ts';
import { checkIn } from '#lib/model/titles.ts';
import type { NameOf } from '#lib/model/titles.ts';

/** Its `text` is shown until the page is interactive. */
type Sentence = Text & { readonly text?: string };
export type Subject = SummaryDto['subjects'][number];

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
  const nameOf = useNameOf();
  const { naming } = useSnapshot();
  const shown = isolated(kind === 'zone' || kind === 'rack' ? name : nameOf(kind, name));
  const isCheck = kind === 'cluster' && checkIn(naming, id)?.url != null;
  const own = { title: shown === name ? undefined : name, 'data-name': name, children: shown };
  return isLink ? (
    <Link
      {...own}
      href={(isCheck ? checkHref : (HREFS[kind] ?? clusterHref))(id)}
      className="quiet inline-block max-w-full"
    />
  ) : (
    <span {...own} className="inline-block max-w-full" />
  );
};

interface SentencesProps {
  readonly texts: readonly Sentence[];
  readonly subjects?: readonly Subject[];
  /** Is called with the kind of names whose count was chosen. Without it, names are no links. */
  readonly onMore?: (kind: Subject['kind']) => void;
}

const Written = ({ texts, subjects = [], onMore }: SentencesProps) => {
  const t = useTranslations();
  const write = useTextWithNames();
  const nameOf = useNameOf();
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
  const placeholderOf: NameOf = (kind, name) => {
    const piece = kind === 'subject' ? undefined : pieceOf(name, kind);
    return piece === undefined ? nameOf(kind, name) : `⟦${pieces.push(piece) - 1}⟧`;
  };
  return texts
    .map((text) => write({ text: '', ...text }, placeholderOf))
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

/** Sentences whose names don't break. If they are about one cluster, its members are named without it. */
export const Sentences = (props: SentencesProps) => {
  const { cluster: [only, second] = [], node = [] } = Object.groupBy(
    props.subjects ?? [],
    ({ kind }) => kind,
  );
  if (only === undefined || second !== undefined) return <Written {...props} />;
  return (
    <WithinCluster id={only.id} members={node.map(({ id }) => id)}>
      <Written {...props} />
    </WithinCluster>
  );
};
