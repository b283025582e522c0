/** Features with pages or dialogs of their own. */
const FEATURES =
  /^(?:accounts|audit|builder|builtin|check|consensus|consumers|dashboards|embed|evidence|explore|forget|found|import|invalid|logs|notice|notified|objectives|observers|overrides|removal|replicas|respond|rule-import|rules|runbook|senders|sensitivity|silences|sites|status|stop|traces|variable|watchdogs|ui\.(?:faults|keys|node|receiver|rotation|route|rules|start|watch))\./;
/** What the navigation and the Overview say of them. */
const MENTIONED =
  /\.title$|^accounts\.(?:log-in|rights|you)|^check\.reason|^consensus\.nothing|^embed\.(?:button|more|services-none|uptime)|^evidence\.found|^ui\.watch\.(?:add|paused)/;

/**
 * Whether the Overview opens without a message, which it does without almost half of them. Other pages and the dialogs
 * wait for all. `lint/overview-code.test.ts` checks that the Overview names none of these.
 */
export const isLater = (code: string): boolean => FEATURES.test(code) && !MENTIONED.test(code);
