import 'server-only';

import { z } from 'zod';

import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { route } from '#lib/http/route.ts';

import { DemoSchema, FaultRequestSchema } from './demo-schema.ts';
import type { DemoDto } from './demo-schema.ts';
import { live } from './services.ts';
import type { StatusServices } from './services.ts';

const NOT_RUNNING = 'the sample cluster is not running';

const running = (): StatusServices['demo'] => {
  const { demo } = live();
  if (demo.describe() === null) throw new Problem('not-found', NOT_RUNNING);
  return demo;
};

const readDemo = (): DemoDto => {
  const demo = live().demo.describe();
  if (demo === null) throw new Problem('not-found', NOT_RUNNING);
  return {
    groups: demo.groups.map((group) => ({
      id: group.id,
      members: group.members.map((member) => ({ ...member })),
    })),
    services: demo.services.map((service) => ({ ...service })),
    faults: demo.faults.map(({ id, at, kind, node, peer, direction, value }) => ({
      id,
      at: iso(at),
      kind: kind as DemoDto['faults'][number]['kind'], // the request schema allows only these kinds
      node,
      ...(peer === undefined ? {} : { peer }),
      ...(direction === undefined ? {} : { direction }),
      ...(value === undefined ? {} : { value }),
    })),
  };
};

export const demoRoutes = [
  route('get /api/demo', {
    summary: 'The sample cluster',
    answer: DemoSchema,
    handle: async () => readDemo(),
  }),
  route('post /api/demo', {
    summary: 'Start the sample cluster; only from this machine, and only while nothing is monitored',
    access: 'loopback',
    body: z.object({}),
    answer: DemoSchema,
    handle: async () => {
      const { demo, config } = live();
      if (demo.describe() === null) {
        if (config().configured)
          throw new Problem(
            'conflict',
            'Quorate already monitors something; to run the sample cluster beside it, start Quorate with --demo',
          );
        await demo.start();
      }
      return readDemo();
    },
  }),
  route('delete /api/demo', {
    summary: 'Stop the sample cluster; only from this machine',
    access: 'loopback',
    handle: () => running().stop(),
  }),
  route('delete /api/demo/data', {
    summary:
      'Stop the sample cluster if it runs, and remove its data; only from this machine. `kept` lists names that your own targets shared with it, whose history stays',
    access: 'loopback',
    answer: z.object({ kept: z.array(z.string()) }),
    handle: async () => ({ kept: await live().demo.remove() }),
  }),
  route('post /api/demo/faults', {
    summary: 'Break something in the sample cluster; only from this machine',
    access: 'loopback',
    body: FaultRequestSchema,
    answer: z.object({ id: z.string() }),
    handle: async ({ body }) => ({ id: await running().inject(body) }),
  }),
  route('delete /api/demo/faults', {
    summary: 'Heal everything in the sample cluster; only from this machine',
    access: 'loopback',
    handle: () => running().healAll(),
  }),
  route('delete /api/demo/faults/{fault}', {
    summary: 'Heal one fault; only from this machine',
    access: 'loopback',
    handle: ({ params }) => running().heal(params.fault),
  }),
];
