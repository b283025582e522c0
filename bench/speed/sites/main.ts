// Measures sites and their hub over TLS, between network namespaces. Arguments: `cut [SECONDS]` or `size`; by default both.
import assert from 'node:assert/strict';

import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';

import { measureCut } from './cut.ts';
import { createLink } from './link.ts';
import { measureSizes } from './size.ts';

enterNamespace(true);
assert.ok(isInNamespace(), 'this needs the permission to create network namespaces');

const [part, seconds = '600'] = process.argv.slice(2);
const link = await createLink();
if (part !== 'size') await measureCut(link, Number(seconds) * 1000);
if (part !== 'cut') await measureSizes(link);
process.exit(0); // ends all processes of the namespace
