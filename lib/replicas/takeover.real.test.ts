import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';

import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { hasPostgres, startPostgres } from '#lib/storage/postgres/testdata/server.ts';

import { eventually, freePort, startProduct } from '../../e2e/product.ts';
import type { Product } from '../../e2e/product.ts';
import type { ReplicaDto } from './api/schema.ts';
