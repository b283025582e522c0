/** One object for a name, although the server and the pages each have a copy of the module that asks for it. */
export const perProcess = <State extends object>(name: string, initial: State): State => {
  const slots = globalThis as typeof globalThis & Record<symbol, State | undefined>;
  return (slots[Symbol.for(`quorate.${name}`)] ??= initial);
};
