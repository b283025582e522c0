'use client';

import dynamic from 'next/dynamic';

/** It shares its address with the Overview, which shouldn't load its forms. */
export const FirstStart = dynamic(async () => (await import('./first-start.tsx')).FirstStart);
