import {
  Activity,
  Bell,
  ChartGantt,
  ChartNoAxesGantt,
  CodeXml,
  Hexagon,
  LayoutDashboard,
  List,
  Logs,
  Megaphone,
  Network,
  Search,
  SlidersHorizontal,
} from 'lucide-react';

/** The pages of the navigation. Phones have room for four of them, and for a "more" button. */
export const PAGES = [
  { href: '/', code: 'ui.overview', icon: List, onPhone: true, group: 'health' },
  { href: '/topology', code: 'ui.topology', icon: Network, onPhone: true, group: 'health' },
  { href: '/nodes', code: 'ui.nodes', icon: Hexagon, onPhone: false, group: 'health' },
  { href: '/clusters', code: 'consensus.title', icon: ChartNoAxesGantt, onPhone: true, group: 'health' },
  { href: '/alerts', code: 'alerts.title', icon: Bell, onPhone: true, group: 'respond' },
  { href: '/incidents', code: 'incidents.title', icon: Activity, onPhone: false, group: 'respond' },
  { href: '/rules', code: 'ui.rules', icon: CodeXml, onPhone: false, group: 'respond' },
  { href: '/status-pages', code: 'status.title', icon: Megaphone, onPhone: false, group: 'respond' },
  { href: '/explore', code: 'explore.title', icon: Search, onPhone: false, group: 'investigate' },
  { href: '/traces', code: 'traces.title', icon: ChartGantt, onPhone: false, group: 'investigate' },
  { href: '/logs', code: 'logs.title', icon: Logs, onPhone: false, group: 'investigate' },
  {
    href: '/dashboards',
    code: 'dashboards.title',
    icon: LayoutDashboard,
    onPhone: false,
    group: 'investigate',
  },
  { href: '/settings/targets', code: 'ui.settings', icon: SlidersHorizontal, onPhone: false, group: null },
] as const;
