import { serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';

/** A Quorate in a process of its own, with the configuration in its argument. It ends with its parent. */

const quorate = await startQuorate({ config: process.argv[2] ?? '' });
process.once('disconnect', () => void quorate.stop().finally(() => process.exit()));
process.send?.((await serveApi()).address);
