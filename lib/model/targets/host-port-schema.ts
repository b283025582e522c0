import { z } from 'zod';

import { parseHostPort } from './host-port.ts';

/** Schema for an address in external input. Spaces around it are ignored. It stands apart so that pages don't load zod. */
export const hostPort = z
  .string()
  .trim()
  .transform((text, context) => {
    const parsed = parseHostPort(text);
    if (parsed.ok) return parsed.address;
    context.addIssue({ code: 'custom', message: parsed.error });
    return z.NEVER;
  });
