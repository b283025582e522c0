// Writes the parts of the manual that follow from the code. With `--check`, it only names those that are outdated.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { ROOT } from '#lib/runtime/installation.ts';

import { configurationPage } from './docs/configuration.ts';
import { findingsPage } from './docs/findings.ts';
import { footprintPage } from './docs/footprint.ts';
import { inspectionsPage } from './docs/inspections.ts';
import { configSchema, withDefinitions } from './docs/json-schema.ts';
import { alertsPage, apiPage, eventsPage, runbooksPage } from './docs/lists.ts';
import { statesPage } from './docs/states.ts';
import { conformancePage, systemsPage } from './docs/systems.ts';
import { seriesPage } from './docs/series.ts';

const { schema, keys } = configSchema();
const files: Readonly<Record<string, string>> = {
  'docs/reference/configuration.md': configurationPage(keys),
  'docs/reference/quorate.schema.json': `${JSON.stringify(withDefinitions(schema), null, 1)}\n`,
  'docs/reference/alerts.md': alertsPage(),
  'docs/reference/api.md': apiPage(),
  'docs/reference/events.md': eventsPage(),
  'docs/reference/findings.md': findingsPage(),
  'docs/reference/footprint.md': footprintPage(),
  'docs/reference/inspections.md': inspectionsPage(),
  'docs/reference/conformance.md': conformancePage(),
  'docs/reference/runbooks.md': runbooksPage(),
  'docs/reference/series.md': await seriesPage(),
  'docs/reference/states.md': statesPage(),
  'docs/systems/README.md': systemsPage(),
};

for (const [name, text] of Object.entries(files)) {
  const file = path.join(ROOT, name);
  if (existsSync(file) && readFileSync(file, 'utf8') === text) continue;
  if (process.argv.includes('--check')) {
    console.error(`${name} is outdated; run "npm run docs"`);
    process.exitCode = 1;
  } else {
    writeFileSync(file, text);
    console.log(`wrote ${name}`);
  }
}
