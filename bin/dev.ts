// Runs the server from its sources, with hot reloading of the pages.
import { registerHooks } from 'node:module';

Object.assign(process.env, { NODE_ENV: 'development', NEXT_TELEMETRY_DISABLED: '1' });
// Given to the whole process, this condition would also change which React is loaded by Next.js.
registerHooks({
  resolve: (name, context, next) =>
    next(name, name === 'server-only' ? { ...context, conditions: ['react-server'] } : context),
});
await import('./server.ts');
