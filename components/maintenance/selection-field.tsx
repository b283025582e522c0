import { useId, useMemo, useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection, SelectorKind } from '#lib/model/clusters/selection.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { address } from '#lib/view/api.ts';
import { toggled } from '#lib/view/selection.ts';

/** More names than these are typed. */
const LISTED = 9;
const SUGGESTED = 50;
const TITLES = { node: 'ui.node', host: 'ui.host', rack: 'fleet.rack', zone: 'ui.zone' } as const;

/** The names of some nodes and of their places. Without a label, a node's host is that of its address. */
const useNames = (ids: readonly string[]): ((kind: SelectorKind) => string[]) => {
  const { nodes } = useSnapshot();
  const { data } = useJson(address('/api/heartbeat-targets'), { revalidateOnFocus: false });
  const hosts = useMemo(
    () =>
      new Map(
        data?.targets.map(({ node, url }) => [node, URL.parse(url ?? '')?.hostname.replaceAll(/[[\]]/g, '')]),
      ),
    [data],
  );
  const nameOf = (id: string, kind: SelectorKind): string | undefined =>
    kind === 'node' ? id : (nodes.get(id)?.labels[kind] ?? (kind === 'host' ? hosts.get(id) : undefined));
  return (kind) => [...new Set(ids.flatMap((id) => nameOf(id, kind) || []))];
};

const NameInput = ({
  kind,
  names,
  onAdd,
}: {
  kind: SelectorKind;
  names: readonly string[];
  onAdd: (name: string) => void;
}) => {
  const t = useTranslations();
  const list = useId();
  const [typed, setTyped] = useState('');
  const name = typed.trim();
  return (
    <form
      className="flex w-full gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        if (name !== '') onAdd(name);
        setTyped('');
      }}
    >
      <input
        className="select w-0 flex-1"
        list={list}
        aria-label={t(TITLES[kind])}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      <datalist id={list}>
        {names
          .filter((each) => each.includes(name))
          .slice(0, SUGGESTED)
          .map((each) => (
            <option key={each}>{each}</option>
          ))}
      </datalist>
      <Button type="submit">{t('stop.add')}</Button>
    </form>
  );
};

/** Selects among some nodes, and their hosts, racks and zones. */
export const SelectionField = ({
  among,
  selection,
  onChange,
}: {
  among: readonly string[];
  selection: NodeSelection;
  onChange: (selection: NodeSelection) => void;
}) => {
  const t = useTranslations();
  const namesOf = useNames(among);
  return (
    <div className="grid gap-1.5">
      {SELECTOR_KINDS.map((kind) => {
        const [names, chosen] = [namesOf(kind), selection[kind]];
        if (names.length + chosen.length === 0) return null;
        const listed = new Set([...(names.length > LISTED ? [] : names.sort(compareNaturally)), ...chosen]);
        const toggle = (name: string): void => onChange(toggled(selection, kind, name));
        return (
          <div key={kind} role="group" aria-label={t(TITLES[kind])} className="flex gap-2">
            <span className="note w-10 flex-none pt-1">{t(TITLES[kind])}</span>
            <div className="flex min-w-0 flex-1 flex-wrap gap-x-4">
              {names.length > LISTED && (
                <NameInput {...{ kind, names }} onAdd={(name) => chosen.includes(name) || toggle(name)} />
              )}
              {[...listed].map((name) => (
                <label key={name} className="flex min-h-6 items-center gap-1.5 wrap-anywhere">
                  <input type="checkbox" checked={chosen.includes(name)} onChange={() => toggle(name)} />
                  {kind === 'node' || kind === 'host' ? <Name kind={kind} id={name} /> : name}
                </label>
              ))}
            </div>
          </div>
        );
      })}
    </div>
  );
};
