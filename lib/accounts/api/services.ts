import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';

import type { Accounts } from '../accounts.ts';
import type { AuditLog } from '../audit-log.ts';
import type { Oidc } from '../oidc/logins.ts';

/** What logins and the audit log need of the running engine. */
export interface AccountServices extends ServerServices {
  readonly accounts: Accounts;
  readonly audit: AuditLog;
  readonly oidc: Oidc;
}

export const live = runningServices<AccountServices>;
