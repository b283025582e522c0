import { after } from 'node:test';

/** For reports that are still on their way. */
const GRACE_MS = 1_000;

/**
 * Ends a test process soon after its last test, so that a connection that it left open doesn't hold up the others.
 * Node's own `--test-force-exit` loses reports of the last tests.
 */
after(() => setTimeout(() => process.exit(), GRACE_MS).unref());
