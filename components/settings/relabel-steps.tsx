import { useState } from 'react';

import { Failure } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { RelabelStepsDto } from '#lib/metrics/api/schema.ts';

import { LabelChanges, labelChanges } from './label-changes.tsx';
import type { Labels } from './label-changes.tsx';

type Rule = RelabelStepsDto['data']['steps'][number]['rule'];

/** A rule as in a configuration file, without defaults. */
const ruleText = ({
  action,
  source_labels: sourceLabels = [],
  separator,
  regex,
  modulus = 0,
  target_label: targetLabel = '',
  replacement,
}: Rule): string =>
  [
    `action: ${action}`,
    sourceLabels.length === 0 ? '' : `source_labels: [${sourceLabels.join(', ')}]`,
    separator === ';' ? '' : `separator: ${JSON.stringify(separator)}`,
    regex === '(.*)' ? '' : `regex: ${regex}`,
    modulus === 0 ? '' : `modulus: ${modulus}`,
    targetLabel === '' ? '' : `target_label: ${targetLabel}`,
    replacement === '$1' ? '' : `replacement: ${JSON.stringify(replacement)}`,
  ]
    .filter((part) => part !== '')
    .join(', ');

const Steps = ({ pool, labels }: { pool: string; labels: Labels }) => {
  const t = useTranslations();
  const { data, error } = useJson(
    address('/api/v1/targets/relabel_steps', { scrapePool: pool, labels: JSON.stringify(labels) }),
  );
  const steps = data?.data.steps ?? [];
  return (
    <>
      <Failure message={error?.message} />
      <ul className="font-mono text-12 wrap-anywhere">
        {Object.entries(labels).map(([name, value]) => (
          <li key={name}>
            {name}=&quot;{value}&quot;
          </li>
        ))}
      </ul>
      {data !== undefined && steps.length === 0 && <p className="note">{t('ui.relabel-none')}</p>}
      <ol className="mt-2 grid gap-1">
        {steps.map(({ rule, output, keep }, i) => {
          const changes = keep ? labelChanges(steps[i - 1]?.output ?? labels, output) : [];
          return (
            // The rules have no names, and their order is fixed.
            // oxlint-disable-next-line react/no-array-index-key
            <li key={i} className="text-12 wrap-anywhere">
              <span className="font-mono text-ink-2">{ruleText(rule)}</span>
              <LabelChanges changes={changes} className="ml-4" />
              {!keep && <span className="ml-4">{t('ui.relabel-drops')}</span>}
              {keep && changes.length === 0 && <span className="note ml-4">{t('ui.relabel-unchanged')}</span>}
            </li>
          );
        })}
      </ol>
    </>
  );
};

/** The discovered labels of a target, and what each relabeling rule does to them. Loaded when opened. */
export const RelabelSteps = ({ pool, labels, title }: { pool: string; labels: Labels; title: string }) => {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary className="cursor-pointer wrap-anywhere">{title}</summary>
      {isOpen && <Steps pool={pool} labels={labels} />}
    </details>
  );
};
