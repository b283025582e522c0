import path from 'node:path';

import type { Document } from 'yaml';
import type { z } from 'zod';

import type { Path } from '#lib/config/access.ts';
import { createPlaces, issueProblems, parseConfig, parseKeys } from '#lib/config/reading.ts';
import type { Places, Reading } from '#lib/config/reading.ts';
import { ALL_ALIASES } from '#lib/model/yaml/limits.ts';

import type { alertKeys } from './keys.ts';
import { notifyKeys } from './notify-keys.ts';
import type { NotifyReading } from './notify-reading.ts';
import { notifyConfig } from './notify.ts';
import type { NotifyConfig } from './notify.ts';

const KEY = 'alertmanager_config_file';
const FLAG = '--alertmanager.config.file';

/** Whether a document is an `alertmanager.yml`, and not a configuration with a misplaced key. */
export const isAlertmanagerConfig = (document: Document): boolean =>
  ['route', 'receivers'].some((key) => document.has(key)) &&
  !['notify', 'scrape_configs', 'clusters', 'heartbeats'].some((key) => document.has(key));

const notifyReading = ({ access, now, problems, warnings, hosts, places }: Reading): NotifyReading => ({
  access,
  now,
  problem: (at, message) => problems.push(places(at, message)),
  warn: (at, message) => warnings.push(places(at, message)),
  fault: (at, message) => warnings.push({ ...places(at, message), failsCheck: true }),
  invalid: (issue) => problems.push(...issueProblems(issue, places)),
  connects: (at, { hostname }) => hosts.push({ at, places, host: hostname.replace(/^\[|\]$/g, '') }),
});

/** Reads an `alertmanager.yml`. File names in it are relative to it, and its problems are placed in it. */
const notifyInFile = (file: string, reading: Reading): NotifyConfig | null => {
  const { problems } = reading;
  const text = reading.access
    .within(file, (_at, message) => problems.push({ file, line: 1, column: 1, message }))
    .file(path.basename(file), []);
  if (text === null) return null;
  const parsed = parseConfig(text, file);
  if (!parsed.ok) {
    problems.push(...parsed.problems);
    return null;
  }
  const inFile = createPlaces(parsed.document, parsed.lines, file);
  const keys = parseKeys(notifyKeys, parsed.document.toJS(ALL_ALIASES) ?? {}, {
    ...reading,
    places: inFile,
    emptyKeys: parsed.emptyKeys,
  });
  if (keys === null) return null;
  reading.warnings.push(...parsed.warnings);
  // Paths begin with `notify`, which is the whole file here.
  const places: Places = (at, message) => inFile(at.slice(1), message);
  const report = (at: Path, message: string): void => void problems.push(places(at, message));
  const access = reading.access.within(file, report);
  return notifyConfig(
    keys,
    {
      ...notifyReading({ ...reading, places, access }),
      invalid: (issue) => problems.push(...issueProblems({ ...issue, path: issue.path.slice(1) }, inFile)),
    },
    true,
  );
};

/**
 * Routes and receivers from the `notify` block or from an `alertmanager.yml`; null: there are none.
 * @param given the file that the command line names, which replaces the one that the configuration names
 */
export const notifyOf = (
  root: z.infer<typeof alertKeys>,
  given: string | null,
  reading: Reading,
): NotifyConfig | null => {
  const { access, problems, warnings, places } = reading;
  const named = root[KEY] === undefined ? null : path.resolve(access.folder, root[KEY]);
  const file = given ?? named;
  if (file === null) return root.notify == null ? null : notifyConfig(root.notify, notifyReading(reading));
  if (root.notify != null)
    problems.push(places(['notify'], `give notify or ${given === null ? KEY : FLAG}, not both`));
  if (named !== null && named !== path.resolve(file))
    warnings.push(places([KEY], `${KEY} has no effect, because ${FLAG} replaces it`));
  // They still get the alerts: one of them may belong to another team, and a lost page is worse than a second one.
  if ((root.alerting?.alertmanagers.length ?? 0) > 0)
    warnings.push(
      places(
        ['alerting', 'alertmanagers'],
        `alerts go to these Alertmanagers and also to the receivers of ${path.basename(file)}, so people may be notified twice; remove the ones that Quorate replaces`,
      ),
    );
  if ((root.alerting?.alert_relabel_configs.length ?? 0) > 0)
    warnings.push(
      places(
        ['alerting', 'alert_relabel_configs'],
        `alert_relabel_configs have no effect on the routes of ${path.basename(file)}; set the labels in the rules, or drop alerts by a route`,
      ),
    );
  return notifyInFile(file, reading);
};
