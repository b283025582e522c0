/** Starts only at the beginning of a word, because trying each letter of a very long one would take quadratic time. */
const HYPHENATED = /\b(\w+(?:-\w+)+)/;
/** Longer names may not fit on the line of a phone. */
const MAX_UNBROKEN = 16;

/** A text whose lines don't break within a name like `kv-1`. */
export const WholeNames = ({ text }: { text: string }) =>
  text.split(HYPHENATED).map((part, i) =>
    i % 2 === 1 && part.length <= MAX_UNBROKEN ? (
      <span key={i} className="whitespace-nowrap">
        {part}
      </span>
    ) : (
      part
    ),
  );
