/** Of the `data:` URL of a logo, in characters. That is a file of 30 kB, and the audit log still has the whole page. */
export const MAX_LOGO = 40_000;
export const MAX_LINKS = 10;
