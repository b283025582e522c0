// What pages need for their forms.
import { connection } from 'next/server';

import { server } from './server.ts';
import type { ServerCode } from './server.ts';

export const receiverForms = async (): Promise<ServerCode['receiverForms']> => {
  await connection();
  return server().receiverForms;
};

export const systemNames = async (): Promise<ReturnType<ServerCode['systemNames']>> => {
  await connection();
  return server().systemNames();
};
