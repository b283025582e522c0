import { MAX_COST, Reservation } from '../body-budget.ts';

/** Runs some work while other pushes hold all of their budget but `freeBytes`. */
export const whileBudgetIsFull = <T>(work: () => Promise<T>, freeBytes = 0): Promise<T> =>
  new Reservation('push').during((large) =>
    new Reservation('push').during((small) => {
      large.growTo(MAX_COST - freeBytes);
      small.growTo(MAX_COST / 4);
      return work();
    }),
  );
