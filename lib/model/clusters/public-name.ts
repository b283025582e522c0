import { titleIn } from '../titles.ts';
import type { Titles } from '../titles.ts';

interface Component {
  readonly cluster: string;
  readonly name: string;
  readonly followsTitle?: boolean | undefined;
}

/** A name that was written for the public stays, since a title may be meant for colleagues only. */
export const followsTitle = (component: Component): boolean =>
  component.followsTitle ?? component.name === component.cluster;

const titleOf = (component: Component, titles: Titles): string | undefined =>
  followsTitle(component) ? titleIn(titles, 'cluster', component.cluster) : undefined;

/** The name that was chosen for a cluster or check on a status page. */
export const publicName = (component: Component, titles: Titles): string =>
  titleOf(component, titles) ?? component.name;

/**
 * The components of a page, each with the name that it shows. Outages and notices refer to these names, so a title
 * that is taken gets a number.
 * @param components whose written names differ
 */
export const withPublicNames = <T extends Component>(components: readonly T[], titles: Titles): T[] => {
  const taken = new Set(components.flatMap((each) => (titleOf(each, titles) === undefined ? each.name : [])));
  return components.map((each) => {
    const title = titleOf(each, titles);
    if (title === undefined) return each;
    let name = title;
    for (let number = 2; taken.has(name); number += 1) name = `${title} (${number})`;
    taken.add(name);
    return { ...each, name };
  });
};
