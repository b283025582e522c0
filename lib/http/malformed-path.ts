import type { ProblemDto } from './schema.ts';

/**
 * The error for a path with invalid percent-encoding, such as `/nodes/%zz`. Next would respond with a 500.
 * @returns null for a valid path
 */
export const malformedPath = (pathname: string): ProblemDto | null => {
  try {
    decodeURIComponent(pathname);
    return null;
  } catch {
    return {
      code: 'bad-request',
      message: `the path ${pathname} is not valid percent-encoded UTF-8; write % as %25`,
    };
  }
};
