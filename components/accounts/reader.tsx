'use client';

import { createContext, use } from 'react';

import type { SessionDto } from '#lib/accounts/api/schema.ts';

const ReaderContext = createContext<SessionDto>({ accounts: false, isExposed: false, user: null });
export const ReaderProvider = ReaderContext.Provider;

/** Who reads the page, and whether people need an account. */
export const useReader = (): SessionDto => use(ReaderContext);
