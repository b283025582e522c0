import { z } from 'zod';

const Lines = z.object({
  data: z.object({ result: z.array(z.object({ values: z.array(z.tuple([z.string(), z.string()])) })) }),
});

/** What became of a sender's spans or lines. */
export type Delivery =
  | { readonly sent: number; readonly lost: number; readonly altered: number }
  | { readonly missing: string };

/**
 * Reads the stored lines of a stream selector, and compares them with those that were sent. Each has its number after
 * the word `line`.
 */
export const compareLines = async (
  url: string,
  selector: string,
  sent: number,
  isSame: (line: string, number: number) => boolean,
): Promise<Extract<Delivery, { sent: number }>> => {
  const lines = new Set<string>();
  let start = BigInt(Date.now() - 3_600_000) * 1_000_000n;
  for (let before = -1; lines.size > before;) {
    before = lines.size;
    const query = new URLSearchParams({
      query: selector,
      start: String(start),
      end: String(BigInt(Date.now() + 1000) * 1_000_000n),
      limit: '5000',
      direction: 'forward',
    });
    const response = await fetch(`${url}/loki/api/v1/query_range?${query}`);
    for (const [at, line] of Lines.parse(await response.json()).data.result.flatMap(({ values }) => values)) {
      lines.add(line);
      if (BigInt(at) > start) start = BigInt(at);
    }
  }
  const numbers = new Set<number>();
  let altered = 0;
  for (const line of lines) {
    const number = Number(/line (\d+)/.exec(line)?.[1]);
    if (number < sent) numbers.add(number);
    if (!(number < sent && isSame(line, number))) altered += 1;
  }
  return { sent, lost: sent - numbers.size, altered };
};
