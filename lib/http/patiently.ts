import { currentResponse } from './server.ts';

/** Keeps the connection open while nothing is sent, however large the data is. */
export const patiently = async <T>(work: Promise<T>): Promise<T> => {
  const response = currentResponse();
  const limit = response?.socket?.timeout ?? 0;
  response?.setTimeout(0);
  return work.finally(() => response?.setTimeout(limit));
};
