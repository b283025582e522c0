import { Store } from '#lib/accounts/store.ts';
import { openLinkKey } from '#lib/alerting/notify/service/response-links.ts';
import { openPushKeyPair } from '#lib/alerting/receivers/service/push-keys.ts';
import { openDashboards } from '#lib/dashboards/service/dashboards.ts';
import { openSavedViews } from '#lib/dashboards/service/saved-views.ts';
import { openEmbeds } from '#lib/embeds/embeds.ts';
import { openObjects } from '#lib/storage/objects.ts';
import { openAddedTargets } from '#lib/targets/added-targets.ts';
import { openAliases } from '#lib/traces/service/aliases.ts';

/** Imports the JSON files of format 1 into `objects.db`, as a start does. */
export const importFormerFiles = async (folder: string): Promise<void> => {
  const objects = await openObjects(folder);
  void new Store(objects, Date.now);
  for (const open of [
    openLinkKey,
    openPushKeyPair,
    openDashboards,
    openSavedViews,
    openEmbeds,
    openAddedTargets,
    openAliases,
  ])
    open(objects, Date.now);
  await objects.flush();
};
