import { LIMITS } from '../dashboard.ts';
import { variablesIn } from '../variables.ts';
import { anything, flag, Gaps, list, object, record, text } from './json.ts';
import type { Json } from './json.ts';
import { gridsOf, isConditional } from './v2-layout.ts';
import type { Grid, Group, Item } from './v2-layout.ts';
import { classicPanelOf } from './v2-panel.ts';
import { QUERY_FIELDS } from './v2-query.ts';
import { classicVariableOf } from './v2-variable.ts';

const SpecSchema = object({
  links: anything,
  timeSettings: anything,
  elements: record,
  layout: anything,
  variables: list(record),
  annotations: list(
    object({ spec: object({ ...QUERY_FIELDS, name: text, enable: flag, legacyOptions: record }) }),
  ),
});
const NamedSchema = object({ spec: object({ name: text, title: text }) });

const nameOf = (variable: Json): string => NamedSchema.parse(variable).spec.name;
const repeatsOf = (groups: readonly Group[]): string[] => groups.flatMap(({ repeat }) => repeat.value || []);

/** Sections can't be nested, so one stands for all rows and tabs around a grid, and is repeated by one variable. */
const rowOf = ({ groups }: Grid): Json => {
  const gaps = new Gaps();
  const [repeat, ...outer] = new Set(repeatsOf(groups).toReversed());
  for (const variable of outer) gaps.note('option', `repeat: $${variable}`);
  if (groups.some(isConditional)) gaps.note('option', 'conditionalRendering');
  const headed = groups.filter(({ hideHeader }) => !hideHeader);
  return {
    type: 'row',
    title: headed.flatMap(({ title }) => title.slice(0, 500) || []).join(' / '),
    collapsed: headed.some(({ collapse }) => collapse),
    repeat,
    isTab: groups.some(({ isTab }) => isTab),
    gaps: gaps.list(),
  };
};

/** What decides the section of a grid. A row without a header counts only if it is repeated or conditional. */
const ownerOf = (grid?: Grid): Group | undefined =>
  grid?.groups.findLast((group) => !group.hideHeader || group.repeat.value !== '' || isConditional(group));

/**
 * The variables of rows and tabs become the dashboard's.
 * @returns the names of those that then mean something else in a grid: they have a namesake, or depend on a repetition
 */
const misreadIn = ({ groups }: Grid, kept: ReadonlyMap<string, Json>): string[] => {
  const repeats = repeatsOf(groups);
  return groups
    .flatMap(({ variables }) => variables)
    .filter((variable) => {
      const json = JSON.stringify(variable);
      return (
        json !== JSON.stringify(kept.get(nameOf(variable))) ||
        variablesIn(json).some((name) => repeats.includes(name))
      );
    })
    .map(nameOf);
};

const panelOf = (item: Item, element: unknown, misread: readonly string[]): Json => {
  const gaps = new Gaps();
  const panel = { ...classicPanelOf(element), ...item.frame };
  if (item.isConditional) gaps.note('option', 'conditionalRendering');
  for (const name of variablesIn(JSON.stringify(panel)))
    if (misread.includes(name)) gaps.withhold('variable', `$${name}`);
  return { ...panel, gaps: gaps.list() };
};

/**
 * Converts a dashboard in Grafana's v2 format (v2alpha1, v2beta1 or v2) to the classic one.
 * @param gaps gets what the dashboard lacks as a whole; panels and rows list their own in `gaps`
 */
export const classicOf = (json: unknown, gaps: Gaps): Json => {
  const { links, timeSettings, elements, layout, variables, annotations } = SpecSchema.parse(json);
  const grids = gridsOf(layout).slice(0, LIMITS.panels);
  const groups = new Set(grids.flatMap((grid) => grid.groups));
  const kept = new Map<string, Json>();
  for (const variable of [...variables, ...[...groups].flatMap((group) => group.variables)])
    if (!kept.has(nameOf(variable))) kept.set(nameOf(variable), variable);
  const unplaced = new Map(Object.entries(elements));
  const panels = grids.flatMap((grid, i): Json[] => {
    const misread = misreadIn(grid, kept);
    const members = grid.items.flatMap((item): Json[] => {
      const element = unplaced.get(item.name);
      if (unplaced.delete(item.name)) return [panelOf(item, element, misread)];
      gaps.note('option', `layout: ${item.name}`);
      return [];
    });
    return ownerOf(grid) === ownerOf(grids[i - 1]) ? members : [rowOf(grid), ...members];
  });
  for (const [name, element] of unplaced)
    gaps.note('option', `elements: ${NamedSchema.parse(element).spec.title || name}`);
  return {
    links,
    time: timeSettings,
    // Only their order matters: a panel rises until it meets another.
    panels: panels.map((panel, y) => ({ ...panel, gridPos: { ...record.parse(panel.gridPos), y } })),
    templating: { list: [...kept.values()].map(classicVariableOf) },
    annotations: {
      list: annotations.map(({ spec: { name, enable, query, legacyOptions } }) => ({
        name,
        enable,
        expr: query.spec.expr ?? legacyOptions.expr,
      })),
    },
  };
};
