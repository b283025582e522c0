/** Whether messages between two members are lost in at least one direction. */
export const cutsOf = (
  brokenLinks: readonly { readonly from: string; readonly to: string }[],
): ((a: string, b: string) => boolean) => {
  const cut = new Set(brokenLinks.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  return (a, b) => cut.has(`${a} ${b}`);
};
