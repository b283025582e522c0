import { AllowedSites, useSites } from '#components/actions/allowed-sites.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { frameHtml } from '#lib/view/format/embed-snippet.ts';

/** The HTML that shows a published page within another site, and the sites that may. */
export const FrameSnippet = ({ url, title }: { url: string; title: string }) => {
  const html = frameHtml(url, { width: '100%', height: '600', title });
  return (
    <div className="mt-2 grid grid-cols-1 justify-items-stretch gap-3">
      <pre className="well" data-testid="snippet">
        {html}
      </pre>
      <CopyButton text={html} className="primary justify-self-start" />
      <div>
        <AllowedSites {...useSites()} />
      </div>
    </div>
  );
};
