import { Link } from './link.tsx';
import { useOptions } from './use-options.ts';

/** The tabs of a page. Each has a URL. The children stand at the other end. */
export const PageTabs = <Tab extends string>({
  label,
  option = 'tab',
  tabs,
  current,
  textOf,
  children,
}: {
  label: string;
  /** The parameter of the URL that names the tab. */
  option?: string;
  tabs: readonly Tab[];
  current: Tab;
  textOf: (tab: Tab) => string;
  children?: React.ReactNode;
}) => {
  const { withOptions } = useOptions();
  return (
    <div className="mt-3 mb-4 flex min-h-9 flex-wrap-reverse items-start justify-between gap-x-4 border-b border-line">
      <nav className="tabs gap-y-2 border-0 max-sm:gap-x-3" aria-label={label}>
        {tabs.map((tab) => (
          <Link
            key={tab}
            href={withOptions({ [option]: tab })}
            aria-current={tab === current ? 'page' : undefined}
            scroll={false}
            prefetch={false}
          >
            {textOf(tab)}
          </Link>
        ))}
      </nav>
      <div className="wide flex gap-1 pb-1">{children}</div>
    </div>
  );
};
