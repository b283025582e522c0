import { withBasePath } from '#lib/model/base-path.ts';

const YEAR_S = 31_536_000;

/** Stored in cookies, so that the server renders the right theme and language immediately. */
const remember = (name: string, value: string): void => {
  document.cookie = `${name}=${value};path=${withBasePath('/')};max-age=${YEAR_S};samesite=lax`;
};

export const toggleTheme = (): void => {
  const { theme } = document.documentElement.dataset;
  const isDark = theme === 'auto' ? matchMedia('(prefers-color-scheme: dark)').matches : theme === 'dark';
  const next = isDark ? 'light' : 'dark';
  document.documentElement.dataset.theme = next;
  remember('theme', next);
};

export const rememberLang = (lang: string): void => remember('lang', lang);
