/** How many of the ascending numbers aren't above a limit. */
export const countUpTo = (numbers: readonly number[], limit: number): number => {
  // Most spans begin before a page and end after it.
  if (numbers.length === 0 || (numbers[0] ?? 0) > limit) return 0;
  if ((numbers[numbers.length - 1] ?? 0) <= limit) return numbers.length;
  let low = 0;
  for (let high = numbers.length; low < high;) {
    const middle = (low + high) >> 1;
    if ((numbers[middle] ?? 0) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** How many of the strictly ascending numbers are below a limit. */
export const countBelow = (numbers: readonly number[], limit: number): number => {
  const count = countUpTo(numbers, limit);
  return count > 0 && numbers[count - 1] === limit ? count - 1 : count;
};
