import type { Product } from '#bench/harness/product.ts';

/** What a case can use. Everything that it starts ends with it. */
export interface Stage {
  readonly cleanup: AsyncDisposableStack;
  /** Starts the built product with this `quorate.yml`. */
  readonly startQuorate: (config: object) => Promise<Product>;
  /** Prints what was seen. The proof fails unless `isRight`. */
  readonly report: (what: string, seen: string, isRight: boolean) => void;
}

/** A way in which a monitor can harm or misjudge a real program, staged beside a client of that program. */
export interface HarmCase {
  /** Files that it needs, and where to get each. */
  readonly needs: Readonly<Record<string, string>>;
  /** Prints the version of the program. */
  readonly version: readonly string[];
  readonly run: (stage: Stage) => Promise<void>;
}
