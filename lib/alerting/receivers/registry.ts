import { alertmanager } from './alertmanager.ts';
import { dingtalk } from './dingtalk.ts';
import { discord } from './discord.ts';
import { email } from './email.ts';
import { feishu } from './feishu.ts';
import { googleChat } from './google-chat.ts';
import { gotify } from './gotify.ts';
import { incidentIo } from './incident-io.ts';
import { mattermost } from './mattermost.ts';
import { msTeams } from './ms-teams.ts';
import { ntfy } from './ntfy.ts';
import { opsgenie } from './opsgenie.ts';
import { pagerDuty } from './pagerduty.ts';
import { pushover } from './pushover.ts';
import type { ReceiverType } from './receiver-type.ts';
import { rocketChat } from './rocket-chat.ts';
import { slack } from './slack.ts';
import { teamsConnector } from './teams-connector.ts';
import { telegram } from './telegram.ts';
import { victorOps } from './victorops.ts';
import { webPush } from './web-push.ts';
import { webex } from './webex.ts';
import { webhook } from './webhook.ts';
import { wecom } from './wecom.ts';

/**
 * All receiver types, in the order of the form. The integrations of a receiver in the configuration file are numbered
 * in this order, and the database refers to these numbers: add new types at the end.
 */
export const RECEIVER_TYPES = [
  ...([webhook, slack, discord, msTeams, telegram, pagerDuty, ntfy] as const),
  ...([email, opsgenie, pushover, mattermost, googleChat, gotify, wecom, dingtalk, feishu] as const),
  ...([alertmanager, webPush, webex, victorOps, rocketChat, incidentIo, teamsConnector] as const),
] as const;

/** @throws if there is no such type */
export const receiverTypeOf = (kind: string): ReceiverType => {
  const type = RECEIVER_TYPES.find((each) => each.kind === kind);
  if (type === undefined) throw new Error(`there is no receiver type "${kind}"`);
  return type;
};
