'use client';

import dynamic from 'next/dynamic';

import { withAllMessages } from '#lib/messages/in-browser.ts';

/** It shares its address with the Overview, which shouldn't load its forms. */
export const FirstStart = dynamic(
  async () => (await withAllMessages(import('./first-start.tsx'))).FirstStart,
);
