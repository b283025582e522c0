import type { z } from 'zod';

import type { embedKeys } from './keys.ts';

export interface EmbedBlocks {
  readonly embed: { readonly allowedOrigins: readonly string[]; readonly allowUnsigned: boolean };
}

export const readEmbedBlocks = (root: z.infer<typeof embedKeys>): EmbedBlocks => ({
  embed: {
    allowedOrigins: root.embed?.allowed_origins ?? [],
    allowUnsigned: root.embed?.allow_unsigned ?? false,
  },
});
