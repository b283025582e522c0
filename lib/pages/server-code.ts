import { sessionOf } from '#lib/accounts/api/accounts.ts';
import { authenticate, cookieIn } from '#lib/accounts/api/authenticate.ts';
import { mayReadPages } from '#lib/accounts/api/login-page.ts';
import { receiverForms } from '#lib/alerting/receivers/api/receivers.ts';
import { readRule } from '#lib/alerting/rules/api/rules.ts';
import { frameKey, isUnsigned } from '#lib/embeds/api/access.ts';
import { readFramedEmbed } from '#lib/embeds/api/embed.ts';
import { embedOptions, embedTheme } from '#lib/embeds/api/options.ts';
import { problemOf } from '#lib/http/problem.ts';
import { AT, parseQuery } from '#lib/http/query.ts';
import { langIn } from '#lib/http/request.ts';
import { readIncidentHead, readOpenIncidents } from '#lib/incidents/api/incidents.ts';
import { INFRASTRUCTURE_QUERY, readInfrastructure } from '#lib/status/infrastructure.ts';
import { renderText } from '#lib/messages/render.ts';
import { readCritical } from '#lib/status/critical.ts';
import { readBriefClusters, readState, readStatus } from '#lib/status/read.ts';
import { systemNames } from '#lib/targets/api/targets.ts';
import { readTrace } from '#lib/traces/api/traces.ts';

import { readManualPage } from './manual.ts';

/** What pages use of the server's code. They get it from `server.ts`. */
export const SERVER_CODE = {
  AT,
  authenticate,
  cookieIn,
  embedOptions,
  embedTheme,
  frameKey,
  INFRASTRUCTURE_QUERY,
  isUnsigned,
  langIn,
  mayReadPages,
  parseQuery,
  problemOf,
  readBriefClusters,
  readCritical,
  readFramedEmbed,
  readIncidentHead,
  readInfrastructure,
  readManualPage,
  readOpenIncidents,
  readRule,
  readState,
  readStatus,
  readTrace,
  receiverForms,
  renderText,
  sessionOf,
  systemNames,
};
