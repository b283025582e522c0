import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection, SelectorKind } from '#lib/model/clusters/selection.ts';

import { address, extend } from './api.ts';

export const NO_SELECTION: NodeSelection = { node: [], host: [], rack: [], zone: [] };

export const isEmpty = (selection: NodeSelection): boolean =>
  SELECTOR_KINDS.every((kind) => selection[kind].length === 0);

/** Adds a name, or removes it if it is selected. */
export const toggled = (selection: NodeSelection, kind: SelectorKind, name: string): NodeSelection => ({
  ...selection,
  [kind]: selection[kind].includes(name)
    ? selection[kind].filter((each) => each !== name)
    : [...selection[kind], name],
});

/** Where to ask whether a selection may stop. Names may contain commas, so each is a parameter of its own. */
export const stopAddress = (selection: NodeSelection) =>
  SELECTOR_KINDS.flatMap((kind) => selection[kind].map((name) => ({ [kind]: name }))).reduce(
    (asked, parameter) => extend(asked, parameter),
    address('/api/ok-to-stop'),
  );
