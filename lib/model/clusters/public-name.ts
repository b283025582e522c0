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

/** What a status page calls a cluster or check. */
export const publicName = (component: Component, titles: Titles): string =>
  (followsTitle(component) ? titleIn(titles, 'cluster', component.cluster) : undefined) ?? component.name;
