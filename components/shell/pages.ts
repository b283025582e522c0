import {
  Bell,
  ChartLine,
  CircleQuestionMark,
  Hexagon,
  List,
  ListChecks,
  Network,
  Share2,
  SlidersHorizontal,
} from 'lucide-react';
import type { LucideIcon } from 'lucide-react';

import type { MessageCode } from '#lib/messages/message.ts';

import { OBJECTIVES_HREF } from './hrefs.ts';

interface Page {
  readonly href: string;
  readonly code: MessageCode;
  /** Opens it after `g`. */
  readonly key?: string;
}

/** An entry of the navigation. */
export interface Section {
  readonly code: MessageCode;
  readonly icon: LucideIcon;
  /** Its tabs. The entry opens the first. */
  readonly pages: readonly [Page, ...Page[]];
  /** Further paths that belong to it. */
  readonly details?: readonly string[];
  /** Phones have room for four entries, and for a "more" button. */
  readonly isOnPhone?: true;
  readonly isAtBottom?: true;
}

/** The navigation, the tabs of its sections, the palette's pages and the keys that open them. */
export const SECTIONS: readonly Section[] = [
  { code: 'ui.overview', icon: List, isOnPhone: true, pages: [{ href: '/', code: 'ui.overview', key: 'o' }] },
  {
    code: 'ui.topology',
    icon: Network,
    isOnPhone: true,
    pages: [{ href: '/topology', code: 'ui.topology', key: 't' }],
    details: ['/services'],
  },
  {
    code: 'ui.clusters',
    icon: Hexagon,
    isOnPhone: true,
    pages: [
      { href: '/clusters', code: 'ui.clusters', key: 'c' },
      { href: '/nodes', code: 'ui.nodes', key: 'n' },
    ],
    details: ['/checks', '/hosts'],
  },
  {
    code: 'alerts.title',
    icon: Bell,
    isOnPhone: true,
    pages: [
      { href: '/alerts', code: 'alerts.title', key: 'a' },
      { href: '/incidents', code: 'incidents.title', key: 'i' },
      { href: '/risks', code: 'risks.title', key: 'k' },
    ],
    details: ['/runbooks'],
  },
  {
    code: 'ui.rules',
    icon: ListChecks,
    pages: [
      { href: '/rules', code: 'ui.rules', key: 'l' },
      { href: OBJECTIVES_HREF, code: 'objectives.title' },
    ],
  },
  {
    code: 'explore.title',
    icon: ChartLine,
    pages: [
      { href: '/explore', code: 'ui.nav.metrics', key: 'e' },
      { href: '/dashboards', code: 'dashboards.title', key: 'd' },
      { href: '/traces', code: 'traces.title', key: 'r' },
      { href: '/logs', code: 'logs.title', key: 'g' },
    ],
  },
  {
    code: 'ui.nav.share',
    icon: Share2,
    pages: [
      { href: '/embeds', code: 'ui.nav.embeds' },
      { href: '/status-pages', code: 'status.title' },
    ],
  },
  {
    code: 'help.title',
    icon: CircleQuestionMark,
    isAtBottom: true,
    pages: [{ href: '/help', code: 'help.title', key: 'h' }],
  },
  {
    code: 'ui.settings',
    icon: SlidersHorizontal,
    isAtBottom: true,
    pages: [
      { href: '/settings/targets', code: 'ui.targets', key: 's' },
      { href: '/settings/notifications', code: 'ui.receivers' },
      { href: '/settings/watchdogs', code: 'watchdogs.title' },
      { href: '/settings/senders', code: 'senders.title' },
      { href: '/settings/instances', code: 'instances.title' },
      { href: '/settings/accounts', code: 'accounts.title' },
      { href: '/settings/changes', code: 'audit.title' },
    ],
  },
];

export const PAGES: readonly Page[] = SECTIONS.flatMap(({ pages }) => pages);

/** The section of a list, or of one of its items. */
export const sectionOf = (path: string): Section | undefined =>
  SECTIONS.find(({ pages, details = [] }) =>
    [...pages.map(({ href }) => href), ...details].some((own) => `${path}/`.startsWith(`${own}/`)),
  );
